title: A hot key defeats sharding
about: >-
  Six shards share 30 writes a second, and every machine has time to spare. Then nine writes in ten go to the
  key x. The three machines of its shard fill up, while the other three have almost nothing to do.
seed: 2
settings: { nodes: 6, shards: 6, replication-factor: 3, capacity: 24/s, queue: 10, outstanding: none, keys: 1000,
            latency: 1ms, client-latency: 1ms, flush: 0ms, apply: 0ms }
script:
  - load writes 30/s
  - wait 5s
  - expect refused == 0
  - load writes 30/s hot x 90%
  - wait 7s
  - wait until refused > 0 and node(B).busy > 0.95 and node(C).busy > 0.95 within 10s
  - expect node(A).busy > 0.95 and node(B).busy > 0.95 and node(C).busy > 0.95 and refused > 0
  - expect node(D).busy < 0.2 and node(E).busy < 0.2 and node(F).busy < 0.2
