title: A client can miss its own write on a standby
about: >-
  A says OK without waiting for B, and B replays late.
system: postgresql
script:
  - set recovery_min_apply_delay 1min on B
  - wait 500ms
  - write x 1
  - wait until last_write.outcome == ok within 5s
  - read x from B
  - wait 500ms
  - expect last_read.outcome == ok and last_read.value == none
