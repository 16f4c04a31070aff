title: With AFTER_SYNC, a replica can show a row first
about: >-
  A hides the row until B acknowledges it. C doesn't take part in semi-sync, and applies the row right away.
system: mysql
settings:
  rpl_semi_sync_source_enabled: ON
  rpl_semi_sync_source_timeout: 60000
  rpl_semi_sync_source_wait_point: AFTER_SYNC
script:
  - set rpl_semi_sync_replica_enabled OFF on C
  - wait 500ms
  - cut A B
  - write x 1
  - wait 1s
  - read x by 2 from C
  - wait until last_read.ok
  - expect last_read.value == 1
  - read x by 2 from A
  - wait until last_read.ok
  - expect last_read.value == none
  - expect op(1).outcome == pending
