title: A waiting commit becomes visible after a restart
about: >-
  The client loses its connection and never gets an OK. Crash recovery finds the commit record and doesn't
  wait for any standby.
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
  - kill A
  - wait 500ms
  - expect op(1).outcome == unknown
  - restart A
  - wait 500ms
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
