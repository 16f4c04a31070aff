title: Reads from two replicas go back in time
about: >-
  The client reads the new value from B, and then the old one from C.
system: mysql
script:
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - cut A C
  - write x 2
  - wait until last_write.ok
  - wait 500ms
  - read x from B
  - wait until last_read.ok
  - expect last_read.value == 2
  - read x from C
  - wait until last_read.ok
  - expect last_read.value == 1
