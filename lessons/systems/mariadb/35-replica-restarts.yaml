title: A restart deletes the relay log
about: >-
  B acknowledges the write, and both servers crash before B applies it. B deletes its relay log when it
  starts, so the write is lost.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
  master_delay: 4
script:
  - cut A C
  - write x 1
  - wait until last_write.ok
  - kill B
  - kill A
  - restart B
  - promote B
  - wait until leader == B
  - expect lost == 1
