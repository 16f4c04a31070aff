title: A producer may not find its own record on a follower
about: >-
  Right after the OK, the leader shows x=1 and the follower doesn't.
system: kafka
settings:
  replica.fetch.wait.max.ms: 3000
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait until last_write.outcome == ok
  - read x from A
  - read x from C
  - wait 500ms
  - expect op(2).value == 1
  - expect op(3).value == none
  - wait 3s
