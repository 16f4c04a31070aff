title: Without truncation, the old leader keeps its extra entry
about: >-
  A was cut off, added x=2 to its log, and died. When it returns, it follows the new
  leader, but it keeps its own entry where the leader has a different one. Now the same index means two
  different writes.
seed: 6
settings: { replication: quorum, truncate-on-rejoin: off }
script:
  - write x 1
  - wait until node(B).last_index == 1 and node(C).last_index == 1
  - wait 2s
  - cut A B
  - cut A C
  - write x 2
  - wait until node(A).flushed_index == 2
  - kill A
  - heal
  - wait until leaders == 1 within 20s
  - write x 9 to leader
  - wait until last_write.outcome == ok within 20s
  - restart A
  - write y 1 to leader
  - wait until last_write.outcome == ok within 20s
  - wait until node(A).last_index == node(leader).last_index within 20s
  - wait 3s
  - expect log(A) != log(leader)
  - expect not log_matching
