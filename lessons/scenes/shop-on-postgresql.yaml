title: The shop on PostgreSQL
about: A is the primary, and B and C are its standbys. All three have the shop's two prices.
system: postgresql
settings: { nodes: 3, clients: 1, jitter: 0 }
script:
  - write price 1
  - wait 1s
  - write price 2
  - wait 1s
