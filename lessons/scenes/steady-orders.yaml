title: Three nodes, ready for steady orders
about: >-
  A leads, and sends its copies 300 ms after it has a write. That's slowed down, so that you can see what
  waiting for a follower costs. There's no traffic yet.
seed: 1
settings: { clients: 1, capacity: 20/s, latency: 50ms, client-latency: 1ms, flush: 0ms, apply: 0ms, outstanding: none,
            send-delay: 300ms, arrivals: regular, discovery: connections, staggered-timeouts: on, pre-vote: on }
