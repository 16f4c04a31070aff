title: By default, a waiting write is visible
about: >-
  Semi-sync is on, and no replica answers. With MariaDB's default, AFTER_COMMIT, other sessions already see the
  row.
system: mariadb
settings: { rpl_semi_sync_master_enabled: ON }
script:
  - partition A | B C
  - write x 1
  - wait 1s
  - read x by 2
  - wait until last_read.ok
  - expect op(1).pending and last_read.value == 1
