title: A promoted standby replays everything it has received
about: >-
  B has flushed the write but is holding it back. Promotion ends the delay, so the write survives.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b)
script:
  - set recovery_min_apply_delay 1min on B
  - wait 500ms
  - write x 1
  - wait 500ms
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == none
  - kill A
  - promote B
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - expect lost == 0
