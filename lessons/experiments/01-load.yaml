title: More load
about: One machine can answer 100 reads a second. Reads arrive at random, and some take longer than others.
ask: How long do the slowest reads take as the machine gets busier?
axis: reads a second, on a machine that can answer 100
label: "{x} reads a second"
vary: { rate: [10, 30, 50, 60, 70, 80, 90] }
seeds: 5
settings:
  { nodes: 2, capacity: 100/s, service: exponential, arrivals: poisson, outstanding: none, client-latency: 0ms }
script:
  - load reads ${rate}/s
  - wait ${rate + 10}s # A busier queue takes longer to settle.
measure: [read_p99_ms, read_p50_ms, read_latency_ms, reads_per_second]
top: 600
theory:
  read_p99_ms: ln(100) * 1000 / (100 - rate)
  read_p50_ms: ln(2) * 1000 / (100 - rate)
  read_latency_ms: 1000 / (100 - rate)
  reads_per_second: rate
assumes: >-
  In an M/M/1 queue, a request takes 1 ÷ (capacity − load) seconds on average, and p99 is 4.6 times that. Near
  the limit, short runs often miss the rare long queues.
explain: >-
  Latency depends on the capacity that's left over. Halve that, and reads take about twice as long. Throughput
  gives you no warning, because the machine still answers everything.
