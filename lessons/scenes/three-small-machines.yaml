title: Three machines that keep three replicas
about: >-
  Each machine can handle 100 reads or writes a second, and every shard is on three of them. There's one shard
  so far, and no traffic.
seed: 7
settings: { replication-factor: 3, capacity: 100/s, queue: 20, outstanding: none, keys: 1000, failover: manual,
            latency: 1ms, client-latency: 1ms, flush: 0ms, apply: 0ms }
