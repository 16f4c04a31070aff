title: A clean switchover loses nothing
about: >-
  A shuts down and sends all its WAL before B is promoted. A can then follow B without pg_rewind.
system: postgresql
settings:
  wal_retrieve_retry_interval: 200ms
script:
  - write x 1
  - wait until last_write.outcome == ok within 5s
  - switchover B
  - wait until leader == B within 5s
  - rejoin C
  - write y 1 to B
  - wait 1s
  - expect store(A) == store(B) and store(C) == store(B)
  - expect acknowledged == 2 and lost == 0
