title: With acks=0, the producer never finds out
about: >-
  The first record is replicated, and the second dies with A. To the producer, both look the same.
system: kafka
settings:
  acks: 0
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - cut A B
  - cut A C
  - write x 2
  - wait 500ms
  - kill A
  - wait until leader == B
  - wait 1s
  - expect op(1).outcome == unknown
  - expect op(2).outcome == unknown
  - expect store(B).x == 1
