title: A leader that keeps an expired lease returns old values
about: >-
  A was cut off, together with client 1. The others elected a new leader, which acknowledged x=2. A's
  lease has expired, but A still relies on it and answers x=1. Here, a leader never steps down by
  itself.
seed: 1
settings: { replication: quorum, leader-reads: lease, lease-step-down: off, quorum-check: off }
script:
  - write x 1
  - wait until last_write.outcome == ok
  - wait 2s
  - partition A client 1 | B C client 2
  - wait until leaders == 2 within 30s
  - write x 2 by 2 to leader
  - wait until op(2).outcome == ok within 10s
  - read x by 1
  - wait until last_read.outcome == ok within 10s
  - expect last_read.value == 1
  - expect last_read.stale
  - expect not linearizable
