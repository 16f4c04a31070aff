title: The old source restarts and accepts writes
about: >-
  Nothing tells A that it was replaced, so two servers accept writes to the same row.
system: mysql
script:
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - kill A
  - promote B
  - rejoin C
  - restart A
  - write x 2 to A
  - wait until last_write.ok
  - write x 3 by 2 to B
  - wait until last_write.ok
  - expect leaders == 2 and store(A).x == 2 and store(B).x == 3
