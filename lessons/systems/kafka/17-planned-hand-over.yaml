title: A planned election loses no committed record
about: >-
  The operator makes B the preferred replica and asks for an election. A stays in the ISR as a follower.
system: kafka
settings:
  min.insync.replicas: 2
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - switchover B
  - wait 2s
  - expect leader == B
  - write x 2
  - wait 2s
  - expect last_write.outcome == ok
  - expect count(in_sync) == 3
  - expect store(A).x == 2
  - expect lost == 0
