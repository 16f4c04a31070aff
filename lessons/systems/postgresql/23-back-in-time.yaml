title: Reading from two standbys can go back in time
about: >-
  B has replayed x=2, and C hasn't received it. A client that asks B and then C sees the new value first.
system: postgresql
script:
  - write x 1
  - wait 500ms
  - cut A C
  - write x 2
  - wait 500ms
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 2
  - read x by 2 from C
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
