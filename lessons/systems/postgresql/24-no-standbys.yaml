title: PostgreSQL never falls back to asynchronous by itself
about: >-
  With both standbys dead, even ANY 1 hangs. Emptying synchronous_standby_names and reloading ends the wait
  with a normal OK.
system: postgresql
settings:
  synchronous_standby_names: ANY 1 (b, c)
script:
  - kill followers
  - write x 1
  - wait 1s
  - expect last_write.outcome == pending
  - set synchronous_standby_names ""
  - wait until last_write.outcome == ok within 5s
  - write x 2
  - wait until last_write.outcome == ok within 5s
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 2
