title: Ways to balance reads
about: Nine machines can each answer 20 reads a second, and they're 80% busy. Some reads take longer than others.
ask: Picking any node at random is simple. How much faster are the other ways?
axis: how the client picks a node
vary: { reads: [any, round-robin, best-of-two, least-busy] }
seeds: 5
settings:
  { nodes: 9, capacity: 20/s, service: exponential, arrivals: poisson, outstanding: none, client-latency: 0ms }
script:
  - load reads 144/s
  - wait 30s
measure: [read_latency_ms, read_p99_ms]
top: 400
explain: >-
  Random picks pile up at one node while another sits idle. Comparing just two nodes gets you most of the gain
  of comparing all nine.
