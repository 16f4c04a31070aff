title: One dead follower stalls acks=all
about: >-
  A and B have the record, which meets min.insync.replicas. The OK still waits for C until the controller
  fences it.
system: kafka
settings:
  min.insync.replicas: 2
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - kill C
  - write x 2
  - wait 1s
  - expect last_write.outcome == pending
  - expect high_watermark == 1
  - wait until count(in_sync) == 2
  - wait 1s
  - expect last_write.outcome == ok
  - expect high_watermark == 2
