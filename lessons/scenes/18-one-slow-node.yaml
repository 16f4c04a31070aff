title: One slow machine keeps many readers waiting
about: >-
  C is as slow as a machine with a failing disk. Reads go to each node in turn, so C gets as many as the others,
  and can't keep up. As soon as clients prefer the node with the fewest unanswered reads, C gets only what it
  can handle.
seed: 4
settings: { capacity: 40/s, reads: round-robin, outstanding: none, client-latency: 100ms }
script:
  - set capacity 8/s on C
  - load reads 60/s by 2
  - wait 8s
  - expect node(C).queue > 40
  - expect node(B).queue < 10
  - set reads least-busy
  - wait 20s
  - expect node(C).queue < 10
