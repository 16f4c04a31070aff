title: A standby can show a row before the primary does
about: >-
  A hides the row while it waits for C. B knows nothing about that wait, so it replays the commit and shows
  the row.
system: postgresql
settings:
  synchronous_standby_names: FIRST 2 (b, c)
script:
  - kill C
  - write x 1
  - wait 1s
  - expect last_write.outcome == pending
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == none
