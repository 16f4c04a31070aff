title: remote_write waits for the standby, but not for its replay
about: >-
  The commit hangs while B is cut off. It ends once B has handed the WAL to its operating system.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b)
  synchronous_commit: remote_write
script:
  - set recovery_min_apply_delay 1min on B
  - wait 500ms
  - cut A B
  - write x 1
  - wait 1s
  - expect last_write.outcome == pending
  - heal
  - wait until last_write.outcome == ok within 5s
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == none
