title: A shorter election timeout
about: >-
  Five nodes are 50 ms apart. Each follower waits between one and two timeouts before it starts an election. The
  leader dies, and we watch for 5 seconds.
ask: How long are writes down as the timeout gets shorter?
axis: shortest election timeout (ms)
label: "{x} ms"
vary: { timeout: [2000, 1500, 1000, 600, 300, 150, 50] }
seeds: 8
settings:
  nodes: 5
  replication: quorum
  election-timeout-min: ${timeout}ms
  election-timeout-max: ${2 * timeout}ms
  heartbeat: 30ms
  latency: 50ms
  client-latency: 1ms
  flush: 1ms
  apply: 0ms
  operation-timeout: 200ms
script:
  - load writes 10/s
  - wait 1s
  - kill A
  - wait 5s
measure: [outage_ms, writes_per_second]
top: 6000
explain: >-
  A shorter timeout ends the outage sooner, until it's shorter than a round trip. Then every candidate gives up
  before its votes arrive, and nobody is elected at all.
