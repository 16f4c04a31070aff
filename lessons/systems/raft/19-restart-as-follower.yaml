title: An old leader restarts as a follower
about: >-
  A knows nothing of the election. But every member starts as a follower, and A soon hears from the new
  leader.
system: raft
script:
  - kill A
  - wait until leader != none
  - write x 1 to leader
  - wait until op(1).ok
  - restart A
  - wait until store(A).x == 1
  - expect leaders == 1 and leader != A
