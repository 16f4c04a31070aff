title: KILL doesn't undo a waiting commit
about: >-
  The client loses its connection, and the commit stops waiting. Readers now see a row that no replica has.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
  rpl_semi_sync_master_timeout: 60000
  rpl_semi_sync_master_wait_point: AFTER_SYNC
script:
  - partition A | B C
  - write x 1
  - wait 1s
  - expect store(A).x == none
  - cancel operation 1
  - wait 1s
  - expect op(1).unknown and store(A).x == 1 and store(B).x == none
