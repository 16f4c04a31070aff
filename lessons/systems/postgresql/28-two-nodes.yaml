title: With Patroni, two servers are enough for a failover
about: >-
  The servers don't vote, so they need no majority. The store decides, and only the store needs one.
system: postgresql
settings:
  patroni: on
  nodes: 2
script:
  - write x 1
  - wait 500ms
  - kill A
  - wait until leader == B within 35s
  - write x 2 to B
  - wait until last_write.outcome == ok within 5s
  - expect lost == 0
