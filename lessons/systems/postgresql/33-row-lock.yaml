title: A hanging commit keeps its row locked
about: >-
  Even a local write to the same row has to wait. It hasn't committed yet, so cancelling it gives an error and
  changes nothing.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b)
  wal_retrieve_retry_interval: 200ms
script:
  - kill B
  - write x 1
  - wait 500ms
  - write x 2 as local
  - wait 1s
  - expect last_write.outcome == pending
  - cancel operation 2
  - wait 500ms
  - expect op(2).outcome == failed
  - write x 3 as local
  - wait 500ms
  - restart B
  - wait until last_write.outcome == ok within 5s
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 3
