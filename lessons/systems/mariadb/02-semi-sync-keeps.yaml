title: A semi-sync commit survives its primary
about: >-
  The OK comes only once B has the write in its relay log, so promoting B loses nothing.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
script:
  - cut A C
  - write x 1
  - wait until last_write.ok
  - kill A
  - promote B
  - wait until leader == B
  - read x from B
  - wait until last_read.ok
  - expect last_read.value == 1
  - expect lost == 0
