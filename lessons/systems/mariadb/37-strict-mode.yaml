title: Strict mode stops a replica that has its own write
about: >-
  B and A write different rows, but with the same sequence number. B stops with error 1950.
system: mariadb
settings:
  gtid_strict_mode: ON
script:
  - write x 1 to B
  - wait until last_write.ok
  - write y 2 to A
  - wait until last_write.ok
  - wait 1s
  - expect store(B).y == none and store(C).y == 2
