title: Semi-sync loses writes after falling back
about: >-
  A can't reach its replicas. After the timeout it says OK anyway, twice, and then it dies.
system: mysql
settings:
  rpl_semi_sync_source_enabled: ON
  rpl_semi_sync_source_timeout: 2000
script:
  - partition A | B C
  - write x 1
  - wait until last_write.ok
  - write y 2
  - wait until last_write.ok
  - kill A
  - promote B
  - expect acknowledged == 2 and lost == 2
