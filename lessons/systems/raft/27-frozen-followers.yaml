title: A frozen follower still gets what was sent to it
about: >-
  B and C are paused, so x=1 waits in their sockets. A dies, they wake up, and the write survives.
system: raft
script:
  - pause followers
  - write x 1
  - wait 500ms
  - kill A
  - resume B
  - resume C
  - wait until leader != none
  - wait until op(1).outcome == unknown
  - expect store(leader).x == 1
