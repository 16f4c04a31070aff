title: Semi-sync comes back by itself
about: >-
  A falls back to async. Once a replica has caught up, commits wait again.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
  rpl_semi_sync_master_timeout: 2000
script:
  - partition A | B C
  - write x 1
  - wait until last_write.ok
  - heal
  - wait 2s
  - partition A | B C
  - write y 2
  - wait 1s
  - expect op(2).outcome == pending
  - wait until last_write.ok
