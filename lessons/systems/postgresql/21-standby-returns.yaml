title: A returning standby catches up and takes its place back
about: >-
  C stands in while B is dead. Once B is streaming again, it's first in the list, so commits wait for B and no
  longer for C.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b, c)
  wal_retrieve_retry_interval: 200ms
script:
  - kill B
  - write x 1
  - wait until last_write.outcome == ok within 5s
  - restart B
  - wait 1s
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - cut A B
  - write x 2
  - wait 1s
  - expect last_write.outcome == pending
  - heal
  - wait until last_write.outcome == ok within 5s
