title: By default, a waiting write is hidden
about: >-
  Semi-sync is on, and no replica answers. With MySQL's default, AFTER_SYNC, other sessions don't see the row yet.
system: mysql
settings: { rpl_semi_sync_source_enabled: ON }
script:
  - partition A | B C
  - write x 1
  - wait 1s
  - read x by 2
  - wait until last_read.ok
  - expect op(1).pending and last_read.value == none
