title: A fast replica hides a slow one
about: >-
  Messages take 3 s to reach C. B acknowledges first, so the commit doesn't wait for C.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
script:
  - latency A -> C 3s
  - write x 1
  - wait until last_write.ok
  - expect store(C).x == none
  - wait until store(C).x == 1
