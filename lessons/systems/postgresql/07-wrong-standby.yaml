title: ANY 1 loses a write if you promote the wrong standby
about: >-
  Only B confirmed x=1. The commit was synchronous, but C never got it.
system: postgresql
settings:
  synchronous_standby_names: ANY 1 (b, c)
script:
  - cut A C
  - write x 1
  - wait until last_write.outcome == ok within 5s
  - kill A
  - promote C
  - wait 500ms
  - read x by 2 from C
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == none
  - expect lost == 1
