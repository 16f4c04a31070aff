title: Fence the old primary, then promote
about: >-
  A is only cut off, and nothing in PostgreSQL would stop it from taking writes. You fence it before you promote
  B, so only B's write is acknowledged.
system: postgresql
script:
  - write x 1
  - wait 1s
  - partition A | B C
  - fence A
  - promote B
  - wait 1s
  - write x 2 to A
  - write x 3 by 2 to B
  - wait 3s
  - expect not op(2).ok and op(3).ok
  - expect lost == 0
