title: A copied configuration can make the new primary hang
about: >-
  Every node lists b as the synchronous standby. Once B is the primary, no standby has that name, so commits
  hang until you change the list.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b)
  wal_retrieve_retry_interval: 200ms
script:
  - kill A
  - promote B
  - rejoin C
  - write x 1 to B
  - wait 1s
  - expect last_write.outcome == pending
  - set synchronous_standby_names "FIRST 1 (c)" on B
  - wait until last_write.outcome == ok within 5s
