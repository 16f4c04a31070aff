title: A replica continues where it stopped
about: >-
  B tells A which transactions it has, and A sends the rest.
system: mysql
script:
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - kill B
  - write x 2
  - wait until last_write.ok
  - write y 3
  - wait until last_write.ok
  - restart B
  - wait until store(B).y == 3
  - expect store(B) == store(A)
