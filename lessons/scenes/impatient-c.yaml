title: C is the first to notice a dead leader
about: >-
  A leads, and B, C and D follow. If A falls silent, C stands for election after 3 s, and the others
  after 5 to 6 s. OK means that a majority has the write on disk. Client 1 has placed one order.
seed: 2
settings: { nodes: 4, replication: quorum, clients: 1, jitter: 0, election-timeout-min: 5s }
script:
  - set election-timeout-min 3s on C
  - set election-timeout-max 3s on C
  - write order 1
  - wait until last_write.ok
  - wait 1s
