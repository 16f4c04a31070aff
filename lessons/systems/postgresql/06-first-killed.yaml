title: FIRST 1 replaces a crashed standby at once
about: >-
  B's process dies, and its operating system closes the connection. C goes from potential to sync, so commits
  carry on.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b, c)
script:
  - kill B
  - write x 1
  - wait 500ms
  - expect last_write.outcome == ok
