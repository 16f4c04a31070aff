title: Without its synchronous standby, a commit waits
about: >-
  B is dead, and C isn't in the list. The commit neither fails nor times out, and readers still see the old
  row. It ends when B is back.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b)
  wal_retrieve_retry_interval: 200ms
script:
  - write x 1
  - wait 500ms
  - kill B
  - write x 2
  - wait 1s
  - expect last_write.outcome == pending
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - restart B
  - wait until last_write.outcome == ok within 5s
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 2
