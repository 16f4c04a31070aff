title: A follower never shows a record before its leader
about: >-
  B has x=2, but its high watermark comes from A, which still waits for C.
system: kafka
settings:
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - cut A C
  - write x 2 as 1
  - wait 1s
  - read x from B
  - wait 500ms
  - expect last_read.value == 1
  - expect high_watermark == 1
