title: A replica that is ahead of its new source keeps its extra row
about: >-
  You promote C, which lacks y=2. B has it, follows C without an error, and now differs from it.
system: mysql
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
  - expect store(B).y == 2 and store(B).z == 3
