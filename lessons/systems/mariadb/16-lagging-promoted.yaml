title: A replica that is ahead of its new primary can't follow it
about: >-
  You promote C, which lacks y=2. B asks for what comes after y=2, and stops with error 1236.
system: mariadb
script:
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - cut A C
  - write y 2
  - wait until last_write.ok
  - wait 500ms
  - kill A
  - promote C
  - rejoin B
  - write z 3 to C
  - wait until last_write.ok
  - wait 2s
  - expect lost == 1 and store(C).y == none
  - expect store(B).y == 2 and store(B).z == none
