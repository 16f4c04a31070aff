title: Without fencing, two leaders overwrite each other
about: >-
  A was cut off and replaced by a new leader in term 2. The network heals, but the nodes ignore terms. So
  A doesn't step down, the followers accept entries from both leaders, and each leader erases what the
  other has committed. Here, a leader never steps down by itself, so A kept leading while it was cut off.
seed: 1
settings: { replication: quorum, fencing: off, quorum-check: off }
script:
  - write x 1
  - wait until last_write.outcome == ok
  - wait 2s
  - partition A client 1 | B C client 2
  - wait until leaders == 2 within 30s
  - write x 2 by 2 to leader
  - wait until op(2).outcome == ok within 10s
  - heal
  - wait 1s
  - write x 3 by 1 to A
  - write x 4 by 1 to A
  - wait 10s
  - expect leaders == 2
  - expect not committed_never_lost or not linearizable or not log_matching
