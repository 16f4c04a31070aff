title: Replicas and latency
ask: How long does a write take with more nodes?
vary: { nodes: [2, 3] }
seeds: 1
settings: { replication: sync }
script: [load writes 5/s, wait 3s]
measure: [write_latency_ms]
top: 2000
