title: A serializable read is stale, a linearizable one waits
about: >-
  C has missed x=2. It answers a serializable read at once with the old value. For a linearizable read, it
  has to reach the leader first.
system: raft
settings:
  consistency: s
script:
  - write x 1
  - wait 500ms
  - partition A B | C
  - write x 2
  - wait until op(2).ok
  - read x from C
  - wait until op(3).ok
  - expect op(3).value == 1
  - set consistency l
  - read x from C
  - wait 500ms
  - expect op(4).pending
  - heal
  - wait until op(4).ok
  - expect op(4).value == 2
