title: By default, a failover can lose a committed write
about: >-
  No standby is synchronous, so A says OK as soon as x=2 is on its own disk. A dies before anyone else has it.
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
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - expect lost == 1
