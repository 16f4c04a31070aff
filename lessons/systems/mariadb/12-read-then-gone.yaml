title: With AFTER_COMMIT, a row that was read can vanish
about: >-
  Client 2 reads the row while its commit still waits for a replica. Then A dies, and B never had it.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
  rpl_semi_sync_master_timeout: 60000
  rpl_semi_sync_master_wait_point: AFTER_COMMIT
script:
  - partition A | B C
  - write x 1
  - wait 1s
  - read x by 2 from A
  - wait until last_read.ok
  - expect last_read.value == 1
  - kill A
  - promote B
  - read x by 2 from B
  - wait until last_read.ok
  - expect last_read.value == none
  - expect acknowledged == 0
