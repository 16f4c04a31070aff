title: A cancelled write can still commit
about: >-
  The client gives up while A waits for a majority. The entry stays in the log and commits when the links
  are back.
system: raft
settings:
  election-timeout: 3000
script:
  - partition A | B C
  - write x 1
  - wait 500ms
  - cancel operation 1
  - heal
  - wait 1s
  - expect op(1).outcome == unknown and store(B).x == 1
