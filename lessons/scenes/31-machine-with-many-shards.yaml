title: One machine dies, and two shards elect a leader
about: >-
  Twelve shards share six machines. When B dies, only the two shards it led stop taking writes, and each holds
  its own election. B comes back as a follower everywhere, until the leaders are evened out again.
seed: 3
settings: { nodes: 6, shards: 12, replication-factor: 3, replication: quorum }
script:
  - wait 2s
  - kill B
  - expect leaderless == 2
  - write x 1
  - wait until last_write.ok within 2s
  - wait until leaderless == 0
  - expect term(0) == 1 and term(1) > 1 and term(7) > 1
  - wait 1s
  - restart B
  - wait 3s
  - expect node(B).leads == 0
  - rebalance
  - "wait until all n in nodes: n.leads == 2"
