title: A slow clock stretches the lease
about: >-
  A's clock runs at a quarter of the true speed. A still trusts its lease after the others have elected a new
  leader, and answers with the old value.
settings: { replication: quorum, leader-reads: lease }
script:
  - set clock 25 on A
  - write x 1
  - wait until last_write.ok
  - partition A client 1 | B C client 2
  - wait until leader == B or leader == C
  - write x 2 by 2 to leader
  - wait until last_write.ok
  - read x
  - wait 2s
  - expect last_read.value == 1 and not linearizable
