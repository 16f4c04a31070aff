title: A serializable read can miss your own write
about: >-
  The OK means that a majority has x=1. C isn't part of that majority.
system: raft
settings:
  consistency: s
script:
  - cut A C
  - write x 1
  - wait until op(1).ok
  - read x from C
  - wait until op(2).ok
  - expect op(2).value == none
