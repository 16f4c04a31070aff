title: Synchronous and asynchronous followers
about: >-
  A waits for its synchronous follower, B, before it says OK. It doesn't wait for its asynchronous follower, C, which
  gets the write later.
figure:
  source: DDIA, chapter 5 (1st edition) or 6 (2nd)
  also: semi-synchronous replication
  offers: { replication: [async, semi-sync, sync], semi-sync-nodes: [B, C] }
  focus: { logs: none, picture: space-time }
settings: { clients: 1, replication: semi-sync, semi-sync-nodes: B, failover: manual, jitter: 0 }
script:
  - wait 500ms
  - stop: B is A's synchronous follower, and C is an asynchronous one.
  - latency A -> C 2s
  - write x 1
  - wait until log(A).writes == 1
  - stop: Your write reaches A, which adds it to its log.
  - ask
  - wait until log(B).writes == 1
  - expect not last_write.ok
  - stop: A sends a copy to both followers, and waits. B's copy arrives first.
  - wait until last_write.ok
  - expect log(B).writes == 1 and log(C).writes == 0
  - stop: B answers, so A says `OK`. C's copy is still on its way.
  - wait until log(C).writes == 1
  - wait 500ms
predict:
  premise: "B is a synchronous follower, and C an asynchronous one. A message takes 0.3 s, but 2 s from A to C."
  ask: "How long does your write wait for its `OK`?"
  measure: { probe: "last_write.latency", means: "The `OK` came after {x}, before C had the write." }
  options:
    - { id: a, text: "Under 1 s", match: "x < 1s", why: "A also waited for B's answer." }
    - { id: right, text: "1 to 2 s", match: "x >= 1s and x <= 2s", why: "A waited for B, but not for C." }
    - { id: c, text: "Over 2 s", match: "x > 2s", why: "A didn't wait for C." }
