title: The operator promotes the wrong node
about: >-
  Failover is manual. C's link is cut, so it's behind when A dies. The operator promotes C, and two
  acknowledged writes are lost. B still has them for a moment, but then it has to copy the new leader's
  log.
seed: 10
settings: { failover: manual, replication: semi-sync }
script:
  - write x 1
  - wait until node(B).last_index == 1 and node(C).last_index == 1
  - cut A -> C
  - write x 2
  - wait until op(2).outcome == ok
  - write x 3
  - wait until op(3).outcome == ok
  - expect lag(C) == 2 and lag(B) == 0
  - kill A
  - wait 2s
  - expect leader == none                    # with manual failover, there are no elections
  - promote stalest
  - expect leader == C
  - expect lost == 2
  - wait until log(B) == log(C) within 10s
  - read x from C
  - wait until last_read.outcome == ok
  - expect last_read.value == 1
  - expect not linearizable
