title: A follower hides an entry until the leader has committed it
about: >-
  B has x=1 on disk, but A hasn't heard that. B shows the value only once A says that it's committed.
system: raft
settings:
  consistency: s
  election-timeout: 3000
script:
  - cut B -> A
  - cut C -> A
  - write x 1
  - wait 500ms
  - read x by 2 from B
  - wait until op(2).ok
  - expect op(2).value == none
  - heal
  - wait 1s
  - expect op(1).ok and store(B).x == 1
