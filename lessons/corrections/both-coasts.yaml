title: Each side ends up with a write that the other lacks
about: >-
  A takes one more write while it's cut off, and B takes one after its promotion. When the network heals, both
  writes still exist, but no server has both.
system: mysql
script:
  - partition A | B C
  - write east 1 to A
  - wait until last_write.ok
  - promote B
  - wait 1s
  - rejoin C
  - write west 1 by 2 to B
  - wait until last_write.ok
  - heal
  - wait 3s
  - expect store(A).east == 1 and store(A).west == none
  - expect store(B).west == 1 and store(B).east == none
