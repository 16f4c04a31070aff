title: With remote_apply, the commit waits until the standby shows it
about: >-
  B replays 2 seconds late, so the commit takes that long. After the OK, B is fresh. C isn't synchronous, so
  it can still be stale.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b)
  synchronous_commit: remote_apply
script:
  - set recovery_min_apply_delay 2s on B
  - cut A C
  - wait 500ms
  - write x 1
  - wait 1s
  - expect last_write.outcome == pending
  - wait until last_write.outcome == ok within 5s
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - read x by 2 from C
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == none
