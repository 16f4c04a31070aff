title: A leader without followers steps down
about: >-
  A checks that a majority still answers. When none does, it gives up leading. Serializable reads still
  work.
system: raft
settings:
  consistency: s
script:
  - write x 1
  - wait 500ms
  - kill followers
  - wait until leaders == 0
  - read x from A
  - wait until op(2).ok
  - expect op(2).value == 1
