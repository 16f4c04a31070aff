title: A stopped replica continues once the conflicting row is gone
about: >-
  B has stopped with error 1062. You delete its own row and start replication again.
system: mariadb
script:
  - write x 1 to B
  - wait until last_write.ok
  - write x 2 to A
  - wait until last_write.ok
  - write y 3 to A
  - wait until last_write.ok
  - wait 1s
  - expect store(B).x == 1 and store(B).y == none and store(C).y == 3
  - delete x to B
  - wait until last_write.ok
  - rejoin B
  - wait until store(B).y == 3
  - expect store(B) == store(A)
