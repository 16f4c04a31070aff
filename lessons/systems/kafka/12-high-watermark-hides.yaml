title: Consumers stop at the high watermark
about: >-
  With acks=1, x=2 is acknowledged at once. Nobody can read it until the whole ISR has it.
system: kafka
settings:
  acks: 1
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - cut A C
  - write x 2
  - wait 500ms
  - expect last_write.outcome == ok
  - read x
  - wait 500ms
  - expect last_read.value == 1
  - heal
  - wait until high_watermark == 2
  - read x
  - wait 1s
  - expect last_read.value == 2
