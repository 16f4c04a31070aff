title: By default, a leader without followers keeps going
about: >-
  min.insync.replicas is 1 unless you change it, so acks=all succeeds with a single copy.
system: kafka
settings:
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
  - expect last_write.outcome == ok
  - expect high_watermark == 2
