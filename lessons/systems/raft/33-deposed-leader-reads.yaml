title: A replaced leader can't answer a linearizable read
about: >-
  A wakes up behind a partition, and x has changed since. No majority confirms A, so the read gets no
  answer. A serializable read returns the old value.
system: raft
script:
  - write x 1
  - wait 500ms
  - partition A | B C
  - pause A
  - wait until leaders == 2
  - write x 2 by 2 to leader
  - wait until op(2).ok
  - resume A
  - read x from A
  - wait 1s
  - expect op(3).pending
  - cancel operation 3
  - set consistency s
  - read x from A
  - wait until op(4).ok and leaders == 1
  - expect op(4).value == 1
