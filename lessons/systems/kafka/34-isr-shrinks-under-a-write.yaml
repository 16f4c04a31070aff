title: If the ISR gets too small, a waiting write times out
about: >-
  A has already appended x=2 when the followers leave the ISR. The high watermark stops, so the producer waits
  until its time is up.
system: kafka
settings:
  min.insync.replicas: 2
  request.timeout.ms: 8000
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
  - expect last_write.outcome == pending
  - wait 6s
  - expect last_write.outcome == unknown
  - expect high_watermark == 1
