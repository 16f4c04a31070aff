title: Two servers in Oslo, three in Rome, and no cable between them
about: >-
  A and B are in Oslo with client 1, and C, D and E are in Rome with client 2. The network between the
  cities is cut. Rome has elected C. Nobody can tell A, so it still leads in Oslo.
  Before the cut, client 1 placed one order.
seed: 2
settings: { nodes: 5, replication: quorum, jitter: 0, operation-timeout: 3s, election-timeout-min: 5s, quorum-check: off }
script:
  - set election-timeout-min 3s on C
  - set election-timeout-max 3s on C
  - wait 1s
  - write order 1
  - wait until last_write.ok
  - wait 1s
  - partition A B client 1 | C D E client 2
  - wait until leader == C
  - wait 1s
  - expect log(C).last == 2      # its term begins with an empty entry
