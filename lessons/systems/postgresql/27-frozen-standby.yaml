title: A frozen standby still gets what was sent to it
about: >-
  The write waits in B's socket buffer while A dies. B reads it when it wakes up, so nothing is lost.
system: postgresql
script:
  - pause B
  - write x 1
  - wait 500ms
  - kill A
  - resume B
  - wait 500ms
  - promote B
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - expect lost == 0
