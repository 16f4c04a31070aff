title: The new leader commits a write that nobody acknowledged
about: >-
  B and C have x=1, but their answers never reach A. A dies, and its successor keeps the entry.
system: raft
script:
  - cut B -> A
  - cut C -> A
  - write x 1
  - wait 500ms
  - kill A
  - wait until leader != none
  - wait until op(1).outcome == unknown
  - expect acknowledged == 0 and store(leader).x == 1
