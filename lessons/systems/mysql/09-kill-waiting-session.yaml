title: KILL doesn't undo a waiting commit
about: >-
  The client loses its connection, but the commit keeps waiting. The row appears once a replica acknowledges
  it.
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
  - cancel operation 1
  - wait 1s
  - expect op(1).unknown and store(A).x == none
  - heal
  - wait until store(A).x == 1
