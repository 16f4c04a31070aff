title: With on, the synchronous standby can still be stale
about: >-
  B has flushed the write, so A says OK. B hasn't replayed it yet, so a read there misses it.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b)
script:
  - set recovery_min_apply_delay 1min on B
  - wait 500ms
  - write x 1
  - wait until last_write.outcome == ok within 5s
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == none
