title: Any replica can acknowledge
about: >-
  B is dead, but C's acknowledgement is just as good, so the commit isn't held up.
system: mysql
settings:
  rpl_semi_sync_source_enabled: ON
  rpl_semi_sync_source_timeout: 60000
script:
  - kill B
  - write x 1
  - wait 1s
  - expect op(1).ok and store(C).x == 1
