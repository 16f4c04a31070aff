title: A commit can wait for two replicas
about: >-
  B's acknowledgement isn't enough. The commit waits until C is back.
system: mysql
settings:
  rpl_semi_sync_source_enabled: ON
  rpl_semi_sync_source_timeout: 60000
  rpl_semi_sync_source_wait_for_replica_count: 2
script:
  - cut A C
  - write x 1
  - wait 1s
  - expect op(1).outcome == pending and store(B).x == 1
  - heal
  - wait until last_write.ok within 5s
