title: The old source rejoins with an errant transaction
about: >-
  A has y=2 and B doesn't. Replication starts without an error, and the two servers stay different.
system: mysql
script:
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - partition A | B C
  - write y 2
  - wait until last_write.ok
  - kill A
  - promote B
  - rejoin C
  - write z 3 to B
  - wait until last_write.ok
  - heal
  - restart A
  - rejoin A
  - wait 2s
  - expect store(A).y == 2 and store(B).y == none
  - expect store(A).z == 3
