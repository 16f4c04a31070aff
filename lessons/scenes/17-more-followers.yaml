title: More followers help with reads, not with writes
about: >-
  Each machine can handle 40 operations a second, so two are at their limit with 60 reads and 10 writes.
  Every new follower takes its share of the reads, so all machines get less busy. But every machine has to do
  every write. When there are 60 writes a second, no number of followers helps.
seed: 2
settings: { nodes: 2, capacity: 40/s, reads: round-robin, queue: 20, outstanding: none, apply: 0ms }
script:
  - load writes 10/s
  - load reads 60/s by 2
  - wait 6s
  - "expect all n in nodes: n.busy > 0.9"
  - add C
  - wait 10s
  - expect node(A).busy < 0.85 and node(B).busy < 0.85
  - add D
  - wait 10s
  - expect node(A).busy < 0.75 and node(B).busy < 0.75
  - load stop
  - load writes 60/s
  - wait 8s
  - expect node(A).busy > 0.95 and refused > 50
  - expect throughput(writes) < 40
  - "expect all n in followers: n.busy > 0.9"
