title: The leader loses its power and its network
about: >-
  Three orders have reached the leader, and their copies are still on the way. Then the power fails, and
  the leader and its network are gone at the same moment. With async replication, all three customers had
  already been told OK.
seed: 7
settings: { replication: async }
script:
  - write order 1
  - wait 2s
  - latency A -> B 3s
  - latency A -> C 3s
  - write order 2
  - write order 3
  - write order 4
  - wait 2s
  - cut A B                                  # the copies still on the links never arrive
  - cut A C
  - kill A
  - wait until leader != none within 30s
  - expect lost == 3 or setting(replication) != async
  - expect lost == 0 or setting(replication) == async
