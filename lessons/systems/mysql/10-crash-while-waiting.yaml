title: Crash recovery commits a write that nobody acknowledged
about: >-
  A dies while the commit waits. The write is in its binary log, so it's there after the restart.
system: mysql
settings:
  rpl_semi_sync_source_enabled: ON
  rpl_semi_sync_source_timeout: 60000
  rpl_semi_sync_source_wait_point: AFTER_SYNC
script:
  - partition A | B C
  - write x 1
  - wait 1s
  - expect store(A).x == none
  - kill A
  - wait 500ms
  - restart A
  - wait 500ms
  - expect op(1).unknown and store(A).x == 1 and store(B).x == none
