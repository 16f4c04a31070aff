title: Three logs and no leader
about: >-
  The nodes start with different logs, and elections wait for you. Time out a node to see whether it can win.
logs:
  A: [1, 1, 2]
  B: [1, 1]
  C: [1, 1, 1, 1]
settings:
  clients: 1
  jitter: 0
  replication: quorum
  elections: by-hand
