title: After a cancel, readers can see a row that a failover removes
about: >-
  Synchronous replication hides a row until the standby has it. Cancelling the wait gives up that protection.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b)
script:
  - partition A | B C
  - write x 1
  - wait 1s
  - expect last_write.outcome == pending
  - cancel operation 1
  - wait until last_write.outcome == ok within 5s
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - kill A
  - promote B
  - wait 500ms
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == none
  - expect lost == 1
