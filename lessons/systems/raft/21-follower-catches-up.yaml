title: A returning follower catches up by itself
about: >-
  C misses two writes. After its restart, the leader finds where their logs agree and sends the rest.
system: raft
script:
  - kill C
  - write x 1
  - wait 500ms
  - write y 2
  - wait until op(2).ok
  - restart C
  - wait until store(C).y == 2
  - expect store(C) == store(A)
