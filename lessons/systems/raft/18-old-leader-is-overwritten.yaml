title: A returning leader's extra entry is overwritten
about: >-
  Only A had x=1 when it died. It comes back and replaces that entry with the new leader's, without anyone's
  help.
system: raft
script:
  - partition A | B C
  - write x 1
  - wait 300ms
  - kill A
  - wait until leader != none
  - write y 2 to leader
  - wait until op(1).outcome == unknown and op(2).ok
  - heal
  - restart A
  - wait until store(A).y == 2
  - expect store(A).x == none and lost == 0
