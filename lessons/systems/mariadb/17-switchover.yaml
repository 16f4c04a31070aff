title: A planned switchover loses nothing
about: >-
  A stops taking writes, B catches up and takes over, and the others follow B.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
script:
  - write x 1
  - wait until last_write.ok
  - switchover B
  - wait until leader == B
  - rejoin C
  - write y 2 to B
  - wait until last_write.ok
  - wait 2s
  - expect lost == 0 and store(A) == store(B) and store(C) == store(B)
