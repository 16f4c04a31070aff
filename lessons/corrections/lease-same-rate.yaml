title: With equal clock rates, the lease ends in time
about: >-
  Each node only measures how much time has passed. A's lease runs out before the others elect a new leader, so A
  never answers with the old value.
settings: { replication: quorum, leader-reads: lease }
script:
  - write x 1
  - wait until last_write.ok
  - partition A client 1 | B C client 2
  - wait until leader == B or leader == C
  - write x 2 by 2 to leader
  - wait until last_write.ok
  - read x
  - wait 2s
  - expect not last_read.ok and linearizable
