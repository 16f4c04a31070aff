title: Patroni promotes the most advanced standby once the key expires
about: >-
  C notices at once that A is gone, but A's leader key lasts 30 seconds from the last renewal. Then
  the agents compare positions, and C has more WAL than B.
system: postgresql
settings:
  patroni: on
script:
  - wait 5s
  - cut A B
  - write x 1
  - wait 500ms
  - kill A
  - wait 24s
  - expect leaders == 0
  - wait until leader == C within 4s
  - wait 1s
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - expect lost == 0
