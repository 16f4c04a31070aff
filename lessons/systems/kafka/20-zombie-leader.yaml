title: A cut-off leader still accepts acks=1
about: >-
  A doesn't hear that B has replaced it. It can't shrink the ISR without the controller, so acks=all times
  out. The acks=1 record gets its OK and is truncated later.
system: kafka
settings:
  request.timeout.ms: 2000
  replica.lag.time.max.ms: 2000
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - partition A client 1 | B C controller
  - wait until leader == B
  - expect leaders == 2
  - write y 1 to A as 1
  - wait 500ms
  - expect last_write.outcome == ok
  - write z 1 to A
  - wait 4s
  - expect last_write.outcome == unknown
  - write x 2 by 2 to B
  - wait 1s
  - heal
  - wait until A in in_sync
  - wait 1s
  - expect lost == 1
  - expect store(A).y == none
  - expect store(A).x == 2
