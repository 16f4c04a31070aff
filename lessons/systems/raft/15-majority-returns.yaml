title: Writes work again as soon as a majority is back
about: >-
  With both followers dead, the write times out. When B returns, A is elected again and even commits that
  write.
system: raft
script:
  - kill followers
  - write x 1
  - wait until op(1).outcome == unknown
  - restart B
  - wait until leader != none
  - write y 2 to leader
  - wait until op(2).ok
  - expect store(A).x == 1
