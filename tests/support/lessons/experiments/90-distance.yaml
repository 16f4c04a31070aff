title: A more distant client
ask: How long does a read take?
label: "{x} ms away"
vary: { delay: [100, 200, 300] }
seeds: 2
settings: { client-latency: "${delay}ms" }
script: [load reads 4/s, wait 2s]
measure: [read_latency_ms, reads_per_second]
top: 1000
theory: { read_latency_ms: 2 * delay }
assumes: A read takes one round trip.
explain: Distance counts twice.
