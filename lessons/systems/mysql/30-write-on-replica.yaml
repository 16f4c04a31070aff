title: A write on a replica breaks replication
about: >-
  Replicas are writable by default. B inserts x, and so does A. B stops with error 1062 and applies nothing
  after that.
system: mysql
script:
  - write x 1 to B
  - wait until last_write.ok
  - write x 2 to A
  - wait until last_write.ok
  - write y 3 to A
  - wait until last_write.ok
  - wait 1s
  - expect store(B).x == 1 and store(B).y == none and store(C).y == 3
