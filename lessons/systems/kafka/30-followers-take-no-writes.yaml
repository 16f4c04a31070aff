title: A follower takes no writes
about: >-
  B answers NOT_LEADER_OR_FOLLOWER and names the leader. The producer sends the record there.
system: kafka
script:
  - write x 1 to B
  - wait 1s
  - expect last_write.outcome == ok
  - expect last_write.node == A
  - expect log(A) == log(B)
