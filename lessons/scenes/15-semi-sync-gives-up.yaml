title: Semi-sync stops waiting, and an order is lost
about: >-
  The leader waits for one follower before it says OK, but only for two seconds. When it's cut off from both, it
  goes on alone, as MySQL does. The customer gets an OK, the leader dies, and the order is gone.
seed: 3
settings: { replication: semi-sync, semi-sync-timeout: 2s }
script:
  - write order 1
  - wait until last_write.outcome == ok
  - partition A client 1 | B C                   # too short for an election
  - write order 2
  - wait until last_write.outcome == ok within 4s
  - kill A
  - heal
  - wait until leader != none within 30s
  - expect lost == 1 or setting(replication) != semi-sync
  - expect store(leader).order == 1 or lost == 0
