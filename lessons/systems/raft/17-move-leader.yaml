title: A planned hand-over loses nothing
about: >-
  A brings B up to date and tells it to start an election at once. Nobody waits for a timeout.
system: raft
script:
  - write x 1
  - wait 500ms
  - switchover B
  - wait until leader == B
  - write x 2 to B
  - wait 500ms
  - expect lost == 0 and store(A).x == 2
