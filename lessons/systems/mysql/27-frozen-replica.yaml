title: A frozen replica still gets the last write
about: >-
  The write waits in B's socket buffer. B reads it when it resumes, although A is dead by then.
system: mysql
script:
  - cut A C
  - pause B
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - kill A
  - resume B
  - wait 1s
  - promote B
  - expect lost == 0 and store(B).x == 1
