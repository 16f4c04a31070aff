title: Each partition has its own leader and ISR
about: >-
  A leaves all three ISRs, but only partition 0 needs an election. After A is back, a preferred leader
  election spreads the leaders again.
system: kafka
settings:
  num.partitions: 3
script:
  - kill A
  - wait 10s
  - expect leader(0) == B and leader(1) == B and leader(2) == C
  - expect count(in_sync(2)) == 2
  - restart A
  - wait until A in in_sync(0)
  - expect node(A).leads == 0
  - rebalance
  - wait 1s
  - expect leader(0) == A
