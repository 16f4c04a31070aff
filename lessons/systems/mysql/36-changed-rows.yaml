title: A replica notices a missing row, but not a changed one
about: >-
  Someone changes x on B and deletes it on C. A's next update overwrites B's value without an error. C stops
  with error 1032.
system: mysql
script:
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - write x 2 to B
  - wait until last_write.ok
  - delete x to C
  - wait until last_write.ok
  - write x 3 to A
  - wait until last_write.ok
  - write y 4 to A
  - wait until last_write.ok
  - wait 1s
  - expect store(B) == store(A) and store(C).x == none and store(C).y == none
