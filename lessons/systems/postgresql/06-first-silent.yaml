title: FIRST 1 waits for a silent standby until wal_sender_timeout
about: >-
  Nothing tells A that B is cut off. C has the write, but it only counts once A drops B's connection. That
  takes 4 seconds here, and up to a minute by default.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b, c)
  wal_sender_timeout: 4s
script:
  - write x 1
  - wait until last_write.outcome == ok within 5s
  - cut A B
  - write x 2
  - wait 1s
  - expect last_write.outcome == pending
  - read x by 2 from C
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 2
  - wait until last_write.outcome == ok within 5s
