title: A write that timed out can still be committed
about: >-
  The producer gives up while A waits for C. The record stays in the log, and consumers see it once C has
  fetched it.
system: kafka
settings:
  request.timeout.ms: 2000
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - cut A C
  - write x 2
  - wait 3s
  - expect last_write.outcome == unknown
  - expect store(A).x == 1
  - heal
  - wait until high_watermark == 2
  - wait 1s
  - expect store(A).x == 2
