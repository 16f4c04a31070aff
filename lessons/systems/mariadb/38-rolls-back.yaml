title: A primary that restarts as a replica rolls back its waiting commit
about: >-
  With AFTER_SYNC, y=2 was logged but not committed. Crash recovery removes it, so A can follow B.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
  rpl_semi_sync_master_timeout: 60000
  rpl_semi_sync_master_wait_point: AFTER_SYNC
script:
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - partition A | B C
  - write y 2
  - wait 1s
  - kill A
  - promote B
  - rejoin C
  - write z 3 to B
  - wait until last_write.ok
  - heal
  - set init_rpl_role SLAVE on A
  - restart A
  - rejoin A
  - wait until store(A).z == 3
  - expect store(A).y == none and lost == 0
