title: All servers crash, and the source comes back
about: >-
  Only A has y=2. You restart it as the source instead of promoting a replica, so nothing is lost.
system: mysql
script:
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - kill followers
  - write y 2
  - wait until last_write.ok
  - kill A
  - restart A
  - restart B
  - restart C
  - wait until store(B).y == 2 and store(C).y == 2
  - expect lost == 0
