title: A frozen leader is replaced like a dead one
about: >-
  The controller only sees that the heartbeats stop. When A wakes up, it learns of the new epoch and follows
  B.
system: kafka
settings:
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - pause A
  - wait until leader == B
  - write x 2 to B
  - wait 2s
  - resume A
  - wait until A in in_sync
  - wait 1s
  - expect leaders == 1
  - expect store(A).x == 2
