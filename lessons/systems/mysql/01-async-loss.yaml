title: An asynchronous commit is lost with its source
about: >-
  By default, the source says OK without waiting for a replica. It dies before anyone else has y=2.
system: mysql
script:
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - partition A | B C
  - write y 2
  - wait until last_write.ok
  - kill A
  - promote B
  - read y from B
  - wait until last_read.ok
  - expect last_read.value == none
  - expect lost == 1
