title: Without pre-vote, a returning member deposes the leader
about: >-
  While C is cut off, it keeps raising its term. A sees that term and steps down, although C is behind and
  can't win.
system: raft
settings:
  pre-vote: false
script:
  - partition A B | C
  - write x 1
  - wait 4s
  - heal
  - wait until leaders == 0
  - wait until leader != none
  - wait until store(C).x == 1
  - expect leader != C
