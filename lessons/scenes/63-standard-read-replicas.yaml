title: Read replicas
about: >-
  A read needs only one node, so the followers share the reads. Every node has to do every write, so more followers
  don't help with those.
figure:
  source: DDIA, chapter 5 (1st edition) or 6 (2nd)
  also: scaling reads traffic load capacity
  offers: { capacity: [10/s, 20/s, 40/s] }
seed: 2
settings: { capacity: 20/s, reads: leader, queue: 10, outstanding: none, arrivals: regular, keys: 1000,
            failover: manual, latency: 10ms, client-latency: 10ms, flush: 0ms, apply: 0ms, jitter: 0 }
script:
  - load writes 5/s
  - wait 5s
  - stop: Each node can handle 20 requests a second. All three do every write, shown in orange.
  - load reads 9/s by 2
  - wait 5s
  - expect refused == 0
  - stop: Reads are blue. So far, they all go to the leader.
  - load reads 27/s by 2
  - wait 6s
  - expect refused > 30 and node(B).busy < 0.3
  - stop: More readers come. A has to refuse requests, while B and C have room to spare.
  - ask
  - set reads round-robin
  - wait 8s
  - "expect all n in nodes: n.busy > 0.6 and n.busy < 0.8"
  - stop: Now each node answers a third of the reads, and every request gets through.
predict:
  premise: "A node can handle 20 requests a second. Clients send 5 writes and 27 reads, so A refuses some of each."
  ask: "You let all three nodes answer reads. How busy is A then?"
  measure: { probe: "node(A).busy" }
  options:
    - { id: a, text: "About 50%", match: "x < 0.6", why: "The writes aren't shared: each node needs them all for its copy." }
    - { id: right, text: "About 70%", match: "x >= 0.6 and x < 0.8", why: "A does all 5 writes, but only 9 of the reads. That makes 14 of 20." }
    - { id: c, text: "Still 100%", match: "x >= 0.8", why: "A follower answers reads without asking A." }
