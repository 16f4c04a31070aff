title: The controller skips a replica that is out of sync
about: >-
  B is next in the assignment, but it has left the ISR. The controller elects C, which has x=2.
system: kafka
settings:
  replica.lag.time.max.ms: 2000
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - cut A B
  - write x 2
  - wait until count(in_sync) == 2
  - wait 1s
  - expect last_write.outcome == ok
  - kill A
  - wait until leader == C
  - wait until B in in_sync
  - wait 2s
  - expect lost == 0
  - expect store(B).x == 2
