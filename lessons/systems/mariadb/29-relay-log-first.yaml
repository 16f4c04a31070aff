title: A promotion waits for the relay log
about: >-
  B has acknowledged the write but hasn't applied it. It must do that before it takes over.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
  master_delay: 4
script:
  - cut A C
  - write x 1
  - wait until last_write.ok
  - expect store(B).x == none
  - kill A
  - promote B
  - wait until leader == B
  - expect store(B).x == 1 and lost == 0
