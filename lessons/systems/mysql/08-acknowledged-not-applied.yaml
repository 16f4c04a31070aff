title: A replica acknowledges a write before it shows it
about: >-
  B acknowledges as soon as the write is in its relay log. Its applier is 3 s behind, so a read there misses
  the write.
system: mysql
settings:
  rpl_semi_sync_source_enabled: ON
  source_delay: 3
script:
  - cut A C
  - write x 1
  - wait until last_write.ok
  - read x from B
  - wait until last_read.ok
  - expect last_read.value == none
  - wait until store(B).x == 1
