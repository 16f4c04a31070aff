title: A replaced leader answers with an old value
about: >-
  A is cut off and doesn't know that it has been replaced, so it answers with x=1. Once it has to ask a majority
  first, it doesn't answer at all.
settings: { replication: quorum, quorum-check: off }
script:
  - write x 1
  - wait until last_write.ok
  - partition A client 1 | B C client 2
  - wait until leaders == 2
  - write x 2 by 2 to leader
  - wait until last_write.ok
  - read x from A
  - wait until last_read.ok
  - expect last_read.value == 1 and not linearizable
  - set leader-reads read-index
  - read x from A
  - wait 4s
  - expect not last_read.ok
