title: A partition leaves two leaders, but only one can commit
about: >-
  The old leader is in the minority, together with client 1. The majority elects a new one. Client 1's
  write is never acknowledged. When the network heals, that write is discarded, and nothing acknowledged
  is lost. Here, a leader never steps down by itself.
seed: 8
settings: { nodes: 5, replication: quorum, quorum-check: off }
script:
  - write x 1
  - wait until last_write.outcome == ok
  - wait 2s
  - partition A B client 1 | C D E client 2
  - write x 2 by 1
  - wait until leaders == 2 within 20s
  - expect node(A).role == leader
  - write x 3 by 2 to leader
  - wait until op(3).outcome == ok within 20s
  - wait until op(2).outcome == unknown within 20s
  - expect log(A) != log(leader)
  - heal
  - wait until leaders == 1 within 10s
  - wait until log(A) == log(leader) and store(A).x == 3 within 20s
  - expect node(A).role == follower
  - expect lost == 0 and one_leader_per_term
