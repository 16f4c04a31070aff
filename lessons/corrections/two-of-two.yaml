title: FIRST 2 hangs where ANY 1 carries on
about: >-
  C is dead. A commit that needs either standby goes through. One that needs both waits.
system: postgresql
settings: { synchronous_standby_names: "ANY 1 (b, c)" }
script:
  - kill C
  - write x 1
  - wait until last_write.ok
  - set synchronous_standby_names "FIRST 2 (b, c)"
  - write y 1
  - wait 10s
  - expect last_write.pending and store(B).y == 1
