title: The new leader commits a record that never got its OK
about: >-
  B has fetched x=2 and C hasn't when A dies. B keeps its whole log, and C fetches the record from B.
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
  - wait 500ms
  - kill A
  - wait until leader == B
  - wait until high_watermark == 2
  - wait 1s
  - expect last_write.outcome == unknown
  - expect store(C).x == 2
