title: An old primary needs pg_rewind before it can follow
about: >-
  A has a write that B's timeline doesn't. As a standby, A keeps showing that row and gets nothing new.
  pg_rewind discards the row for good.
system: postgresql
settings:
  wal_retrieve_retry_interval: 200ms
script:
  - write x 1
  - wait 500ms
  - partition A | B C
  - write x 2
  - wait until last_write.outcome == ok within 5s
  - kill A
  - promote B
  - heal
  - rejoin C
  - wait 500ms
  - write y 1 to B
  - wait until last_write.outcome == ok within 5s
  - restart A
  - rejoin A
  - wait 1s
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 2
  - read y by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == none
  - rewind A
  - wait until store(A) == store(B) within 10s
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
