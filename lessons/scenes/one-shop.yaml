title: A shop with one node
about: >-
  A is the shop's only node, and nothing has been written yet. Once it has followers, it sends them
  each write 500 ms after it has it. All times are slowed down, so that you can follow each message.
seed: 1
settings: { nodes: 1, clients: 1, latency: 200ms, client-latency: 100ms, flush: 0ms, apply: 0ms, jitter: 0, send-delay: 500ms,
            outstanding: none, queue: 5, keys: 48, key-order: by-shard, arrivals: regular,
            discovery: connections, staggered-timeouts: on, pre-vote: on }
