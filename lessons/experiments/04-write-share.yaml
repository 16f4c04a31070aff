title: A bigger share of writes
about: >-
  Five machines can each do 50 operations a second, and clients keep them busy. Nodes take turns with the reads,
  and a write counts once every node has applied it.
ask: What happens to throughput as more of the requests are writes?
axis: share of requests that are writes (%)
label: "{x}% writes"
vary: { share: [1, 10, 20, 40, 60, 80, 99] }
seeds: 5
settings:
  nodes: 5
  capacity: 50/s
  latency: 1ms
  client-latency: 1ms
  flush: 1ms
  apply: 0ms
  replication: sync # Otherwise, busy followers would put off the writes and fall ever further behind.
  level: applied
  reads: round-robin
  arrivals: poisson
  outstanding: 30
script:
  - load writes ${5 * share}/s
  - load reads ${5 * (100 - share)}/s
  - wait 15s
measure: [operations_per_second, reads_per_second, writes_per_second]
top: 300
theory:
  operations_per_second: 250 / (1 + 4 * share / 100)
assumes: Together, the machines can do 250 operations a second. A read uses one of them, and a write uses five.
explain: >-
  The first few writes cost the most throughput. A read keeps one machine busy, but a write keeps all five busy.
  With almost nothing but writes, five machines do the work of one.
