title: A local commit overtakes one that hangs
about: >-
  Each transaction can choose its own synchronous_commit. y=1 comes later in the WAL, but it's visible while
  x=1 still waits.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b)
script:
  - kill B
  - write x 1
  - wait 1s
  - expect last_write.outcome == pending
  - write y 1 as local
  - wait until last_write.outcome == ok within 5s
  - read y by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == none
