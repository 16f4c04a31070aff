title: Semi-sync gives up waiting
about: >-
  Both replicas are dead. The first commit waits for the timeout and then succeeds. The next one doesn't wait
  at all.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
  rpl_semi_sync_master_timeout: 2000
script:
  - kill followers
  - write x 1
  - wait 1s
  - expect op(1).outcome == pending
  - wait until last_write.ok
  - write y 2
  - wait 1s
  - expect acknowledged == 2
