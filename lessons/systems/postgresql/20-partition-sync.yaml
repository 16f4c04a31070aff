title: Synchronous replication only partly fences an old primary
about: >-
  Commits on A hang, because its standbys have left. A still answers reads with old data, and it accepts a
  write with synchronous_commit = local.
system: postgresql
settings:
  synchronous_standby_names: ANY 1 (b, c)
  wal_retrieve_retry_interval: 200ms
script:
  - write x 1
  - wait 500ms
  - partition A | B C
  - promote B
  - rejoin C
  - write x 2 to B
  - wait until last_write.outcome == ok within 5s
  - write y 1 to A
  - wait 1s
  - expect last_write.outcome == pending
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - write z 1 to A as local
  - wait until last_write.outcome == ok within 5s
  - expect leaders == 2
