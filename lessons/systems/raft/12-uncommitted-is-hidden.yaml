title: Not even a serializable read sees an uncommitted write
about: >-
  A has x=2 in its log, but no majority does. A applies only what's committed, so nobody reads a value that
  later vanishes.
system: raft
settings:
  consistency: s
script:
  - write x 1
  - wait 500ms
  - partition A | B C
  - write x 2
  - wait 300ms
  - read x by 2 from A
  - wait until op(3).ok
  - expect op(3).value == 1
  - kill A
  - wait until leader != none
  - wait until op(2).outcome == unknown
  - expect store(leader).x == 1
