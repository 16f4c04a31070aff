title: Semi-sync doesn't prevent split brain
about: >-
  A is cut off with client 1, and you promote B. After the timeout, both sides say OK.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
  rpl_semi_sync_master_timeout: 2000
script:
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - partition A client 1 | B C client 2
  - promote B
  - rejoin C
  - write x 2 to A
  - wait until last_write.ok
  - write x 3 by 2 to B
  - wait until last_write.ok
  - expect leaders == 2 and store(A).x == 2 and store(B).x == 3 and lost == 1
