title: The relay log survives a restart
about: >-
  B acknowledges the write, and both servers crash before B applies it. B still has it in its relay log.
system: mysql
settings:
  rpl_semi_sync_source_enabled: ON
  source_delay: 4
script:
  - cut A C
  - write x 1
  - wait until last_write.ok
  - kill B
  - kill A
  - restart B
  - promote B
  - wait until leader == B
  - expect lost == 0
