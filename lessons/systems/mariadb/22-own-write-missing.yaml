title: A client can't find its own write on a replica
about: >-
  B has acknowledged the write, but the client reads from C, which doesn't have it.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
script:
  - cut A C
  - write x 1
  - wait until last_write.ok
  - read x from C
  - wait until last_read.ok
  - expect last_read.value == none
