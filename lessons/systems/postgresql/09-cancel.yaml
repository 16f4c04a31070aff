title: Cancelling a waiting commit makes it succeed
about: >-
  The commit is already on A's disk, so Ctrl-C only ends the wait. The client gets success with a warning, and
  everyone can see a row that no standby has.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b)
script:
  - kill followers
  - write x 1
  - wait 1s
  - expect last_write.outcome == pending
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == none
  - cancel operation 1
  - wait until last_write.outcome == ok within 5s
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
