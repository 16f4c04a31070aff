title: ANY 1 carries on when one standby falls silent
about: >-
  Either standby will do, so C confirms the write without a pause.
system: postgresql
settings:
  synchronous_standby_names: ANY 1 (b, c)
script:
  - cut A B
  - kill B
  - write x 1
  - wait 500ms
  - expect last_write.outcome == ok
  - read x by 2 from C
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
