title: Serializable reads can go back in time
about: >-
  The client reads x=2 from B, and then the older x=1 from C.
system: raft
settings:
  consistency: s
script:
  - write x 1
  - wait 500ms
  - cut A C
  - write x 2
  - wait until store(B).x == 2
  - read x from B
  - wait until op(3).ok
  - read x from C
  - wait until op(4).ok
  - expect op(3).value == 2 and op(4).value == 1
