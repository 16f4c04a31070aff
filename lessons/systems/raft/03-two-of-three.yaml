title: One dead member is fine, two are too many
about: >-
  A and B are still a majority. A alone isn't, and it never falls back to fewer copies.
system: raft
script:
  - kill C
  - write x 1
  - wait until op(1).ok
  - kill B
  - write x 2
  - wait until op(2).outcome == unknown
  - expect store(A).x == 1
