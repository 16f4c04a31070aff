title: With acks=0, the producer never finds out
about: >-
  The first record arrives and the second doesn't. To the producer, both look the same.
system: kafka
settings:
  acks: 0
script:
  - write x 1
  - wait 1s
  - drop next write client 1 -> A
  - write x 2
  - wait 1s
  - expect op(1).outcome == unknown
  - expect op(2).outcome == unknown
  - expect store(A).x == 1
