title: Two machines with limited capacity
about: >-
  A leader and one follower in the same building. Each can handle 100 reads or writes a second. Up to 50 more
  can wait in its queue, and the rest are refused. There's no traffic yet.
seed: 3
settings: { nodes: 2, capacity: 100/s, queue: 50, outstanding: none, failover: manual,
            latency: 1ms, client-latency: 1ms, flush: 0ms, apply: 0ms, window: 1000, batch: 256 }
