title: Before Kafka 3.7, a write could fail and still be read
about: >-
  The ISR shrinks to A, and the high watermark moves on. The producer gets NOT_ENOUGH_REPLICAS_AFTER_APPEND,
  but consumers see the record.
system: kafka
settings:
  min.insync.replicas: 2
  eligible.leader.replicas.version: 0
  strict-minimum: off
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - kill B
  - kill C
  - write x 2
  - wait until count(in_sync) == 1
  - wait 1s
  - expect last_write.outcome == unknown
  - expect store(A).x == 2
