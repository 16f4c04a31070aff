title: A new leader applies what it has before it answers
about: >-
  B applies entries slowly. After it takes over, a read waits until x=1 is applied.
system: raft
script:
  - set apply 500ms on B
  - write x 1
  - wait until op(1).ok
  - switchover B
  - wait until leader == B
  - expect store(B).x == none
  - read x from B
  - wait until op(2).ok
  - expect op(2).value == 1
