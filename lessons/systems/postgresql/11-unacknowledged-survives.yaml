title: A write that never got its OK survives the failover
about: >-
  A is still waiting for C when it dies. B already has the write, so it's there after B is promoted.
system: postgresql
settings:
  synchronous_standby_names: FIRST 2 (b, c)
script:
  - kill C
  - write x 1
  - wait 1s
  - expect last_write.outcome == pending
  - kill A
  - promote B
  - wait 500ms
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - expect op(1).outcome == unknown and acknowledged == 0
