title: One server is enough to fail over
about: >-
  Nobody votes. B stays a replica until you promote it, and then it needs no majority.
system: mariadb
script:
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - kill A
  - kill C
  - wait 1s
  - expect leaders == 0
  - promote B
  - write x 2
  - wait until last_write.ok
  - expect store(B).x == 2
