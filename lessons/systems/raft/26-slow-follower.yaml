title: The majority hides a slow follower
about: >-
  Messages take 2 s to reach C. A and B are enough, so the OK comes long before C has the write.
system: raft
settings:
  election-timeout: 5000
script:
  - latency A -> C 2s
  - write x 1
  - wait until op(1).ok
  - expect store(C).x == none
  - wait until store(C).x == 1
