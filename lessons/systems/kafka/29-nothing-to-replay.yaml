title: A new leader has nothing to replay
about: >-
  The log is the data. B takes over before it has heard that x=1 is committed, and shows it as soon as the ISR
  has fetched from it.
system: kafka
settings:
  replica.fetch.wait.max.ms: 3000
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 500ms
  - expect store(B).x == none
  - switchover B
  - wait until leader == B
  - wait until high_watermark == 1
  - wait 4s
  - expect store(B).x == 1
