title: Two members can't survive a failure
about: >-
  A majority of two is two. When A dies, B can't elect itself.
system: raft
settings:
  nodes: 2
script:
  - write x 1
  - wait 500ms
  - kill A
  - wait 5s
  - expect leader == none
