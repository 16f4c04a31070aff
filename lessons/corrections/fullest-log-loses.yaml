title: The node with the fullest log loses the election
about: >-
  The network splits, so only B gets x=1 before A dies. Another node asks for votes first. C, D and E are a
  majority, so the acknowledged write is lost.
settings: { nodes: 5 }
script:
  - set election-timeout-max 20s on B
  - set election-timeout-min 15s on B
  - partition A B | C D E
  - write x 1
  - wait until last_write.ok
  - wait until log(B).last == 1
  - kill A
  - heal
  - expect freshest == B
  - wait until leader != none
  - expect leader != B and node(B).up
  - wait until log(B) == log(leader)
  - expect lost == 1
