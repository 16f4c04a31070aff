title: Below min.insync.replicas, the leader refuses
about: >-
  Both followers die and leave the ISR. A answers NOT_ENOUGH_REPLICAS and appends nothing. Consumers can still
  read.
system: kafka
settings:
  min.insync.replicas: 2
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - kill C
  - wait until count(in_sync) == 2
  - kill B
  - wait until count(in_sync) == 1
  - wait 1s
  - write x 2
  - wait 500ms
  - expect last_write.outcome == failed
  - read x
  - wait 500ms
  - expect last_read.value == 1
