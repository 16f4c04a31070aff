title: A restarted primary accepts writes again
about: >-
  Nothing tells A that B was promoted. Timelines keep the two histories apart, but they don't stop either
  server.
system: postgresql
settings:
  wal_retrieve_retry_interval: 200ms
script:
  - write x 1
  - wait 500ms
  - kill A
  - promote B
  - rejoin C
  - wait 500ms
  - restart A
  - write x 2 to A
  - wait until last_write.outcome == ok within 5s
  - write x 3 to B
  - wait until last_write.outcome == ok within 5s
  - expect leaders == 2
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 2
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 3
