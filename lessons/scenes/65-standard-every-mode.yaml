title: What each mode costs
about: >-
  Clients write and read all the time. First C is slow, then C is dead, and then the leader dies. Before you show the
  next mode, ask what each of those faults will do to it. Sync doesn't rule out stale reads: a follower can confirm a
  write before it applies it.
figure:
  source: DDIA, chapter 5 (1st edition) or 6 (2nd)
  also: trade-off latency availability durability
  modes: true
settings: { replication: async, latency: 50ms, client-latency: 1ms, flush: 0ms, apply: 0ms, outstanding: none,
  send-delay: 300ms, keys: 10, healthy-reads: on, arrivals: regular, reads: round-robin, discovery: connections,
  staggered-timeouts: on, pre-vote: on, leader-wait: 60s, capacity: 20/s, queue: 8, fair-queue: on, backup-lag: 40 }
script:
  - load writes 6/s by 2
  - load reads 6/s by 2
  - wait 4s
  - latency A C 500ms
  - wait 6s
  - latency A C 50ms
  - wait 3s
  - kill C
  - wait 6s
  - restart C
  - wait 6130ms
  - kill A
  - wait 10s
  - restart A
  - wait 4870ms
