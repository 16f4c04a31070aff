title: read_only protects replicas and an old source
about: >-
  Every server starts read-only, and only a promotion opens one. A replica refuses writes with error 1290, and
  so does A after its restart.
system: mysql
settings:
  read_only: ON
script:
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - write x 2 to B
  - wait 500ms
  - kill A
  - promote B
  - rejoin C
  - restart A
  - write x 3 to A
  - wait 500ms
  - write x 4 to B
  - wait until last_write.ok
  - expect op(2).failed and op(3).failed and lost == 0
