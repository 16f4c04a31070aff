title: A lone member that's behind never takes over
about: >-
  C has missed x=1 and is the only one left. The cluster stays without a leader until B is back, so nothing
  is lost.
system: raft
script:
  - partition A B | C
  - write x 1
  - wait until op(1).ok
  - kill A
  - kill B
  - heal
  - wait 3s
  - expect leader == none
  - restart B
  - wait until leader != none
  - wait 500ms
  - expect leader == B and store(C).x == 1
