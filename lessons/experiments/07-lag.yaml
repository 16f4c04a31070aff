title: A more distant follower
about: >-
  One key changes about twice a second, at random moments. Replication is asynchronous, and you read the key from
  a follower.
ask: How many reads are stale as the follower moves farther away?
axis: time from the leader to the follower (ms)
label: "{x} ms"
vary: { delay: [50, 250, 500, 750, 1000, 1500, 2000] }
seeds: 8
settings:
  nodes: 2
  latency: ${delay}ms
  client-latency: 0ms
  jitter: 0
  flush: 0ms
  apply: 0ms
  reads: B
  arrivals: poisson
script:
  - load writes 2/s on x
  - wait 5s
  - load reads 10/s on x by 2
  - wait 60s
measure: [stale_reads_percent, staleness_ms]
top: 100
theory:
  stale_reads_percent: 100 * (1 - exp(-delay / 500))
  staleness_ms: delay - 500 * (1 - exp(-delay / 500))
assumes: A read is fresh only if no write is on its way. With random writes, the chance of that is exp(−rate × lag).
explain: >-
  A read is stale whenever a write to its key is still on the way. Once the lag is well above the time between
  writes, that's almost always. From there on, the answers just get older.
