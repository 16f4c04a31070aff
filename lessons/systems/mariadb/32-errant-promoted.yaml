title: An errant transaction stays on the promoted replica
about: >-
  Someone once wrote x=1 on B. When B becomes the primary, C only asks for what comes after y=2, so it never
  gets x.
system: mariadb
script:
  - write x 1 to B
  - wait until last_write.ok
  - write y 2 to A
  - wait until last_write.ok
  - wait 500ms
  - expect store(C).x == none
  - kill A
  - promote B
  - rejoin C
  - write z 3 to B
  - wait until last_write.ok
  - wait 2s
  - expect store(C).z == 3 and store(C).x == none
