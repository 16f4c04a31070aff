title: A standby that's ahead can't follow the one you promote
about: >-
  B missed x=2, and C has it. B's new timeline branches off before that write, so C can't follow B until
  pg_rewind discards it.
system: postgresql
settings:
  wal_retrieve_retry_interval: 200ms
script:
  - write x 1
  - wait 500ms
  - cut A B
  - write x 2
  - wait 500ms
  - kill A
  - promote B
  - rejoin C
  - write y 1 to B
  - wait 1s
  - read y by 2 from C
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == none
  - read x by 2 from C
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 2
  - rewind C
  - wait until store(C) == store(B) within 10s
  - expect lost == 1
