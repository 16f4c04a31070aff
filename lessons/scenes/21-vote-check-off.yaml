title: Without the vote check, an outdated node wins and erases a committed write
about: >-
  A and B have x=1, and the client was told OK. C was cut off, and missed it. Voters don't compare logs here, so C wins the
  election, and B has to copy its empty log.
seed: 1
settings: { replication: quorum, vote-check: off }
script:
  - set election-timeout-max 3s on C
  - set election-timeout-max 60s on B
  - set election-timeout-min 60s on B
  - wait 1500ms                              # after a heartbeat, the new timeouts apply
  - cut A -> C
  - write x 1
  - wait until last_write.outcome == ok within 2500ms
  - kill A
  - heal
  - wait until leader == C within 20s
  - write y 1 to C
  - wait until log(B) == log(C) and lag(B) == 0 and node(B).last_index == 2 within 10s
  - wait until last_write.outcome == ok within 10s
  - expect lost == 1
  - expect not committed_never_lost
