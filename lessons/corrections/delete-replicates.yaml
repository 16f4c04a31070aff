title: A mistake reaches every copy
about: >-
  Somebody deletes x by mistake. B repeats the delete within milliseconds. C is a delayed standby, so it gives you
  3 seconds.
system: postgresql
script:
  - write x 1
  - wait 1s
  - set recovery_min_apply_delay 3s on C
  - delete x
  - wait 10ms
  - expect store(B).x == none and store(C).x == 1
  - wait 4s
  - expect store(C).x == none
