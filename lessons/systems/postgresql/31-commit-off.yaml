title: With synchronous_commit = off, a crash is enough to lose a write
about: >-
  A says OK and shows the row before it's on disk. Only flushed WAL is sent, so no standby has it either. A
  long wal_writer_delay makes the gap easy to hit.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b)
  wal_writer_delay: 10s
  wal_retrieve_retry_interval: 200ms
script:
  - write x 1
  - wait until last_write.outcome == ok within 5s
  - write x 2 as off
  - wait until last_write.outcome == ok within 5s
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 2
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - kill A
  - restart A
  - wait 500ms
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - expect lost == 1
