title: Three modes, five questions
about: >-
  Async, Quorum and Sync get the same write and the same fault, and a table fills in. As a scenario, this is one cell of
  it: a quorum keeps the write when its leader dies just after the OK.
figure:
  source: DDIA, chapter 5 (1st edition) or 6 (2nd)
  also: sync or async table trade-off latency durability availability
  table: { votes: [leader-dies] }
settings: { replication: quorum, clients: 1, latency: 200ms, client-latency: 100ms, send-delay: 500ms, flush: 0ms,
  apply: 0ms, jitter: 0, staggered-timeouts: on, pre-vote: on }
script:
  - write x 1
  - wait 4s
  - write x 2
  - wait until last_write.ok
  - kill A
  - wait until leader != none
  - wait 1500ms
  - expect lost == 0
