title: Below min.insync.replicas, even acks=1 records stay hidden
about: >-
  A accepts x=2 with acks=1. Since Kafka 3.7, its high watermark stands still until the ISR is large enough
  again.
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
  - write x 2 as 1
  - wait 1s
  - expect last_write.outcome == ok
  - expect high_watermark == 1
  - expect store(A).x == 1
  - restart B
  - wait until high_watermark == 2
  - wait 1s
  - expect store(A).x == 2
