title: Read repair
about: >-
  A asks every node for x, and sees that C's value is older. It sends C the newer one, so the read repairs the
  replica.
figure:
  source: DDIA, chapter 5 (1st edition) or 6 (2nd) · Cambridge, 5.2
  also: leaderless stale replica
  offers: { read-quorum: [1, 2, 3] }
  focus: { values: [x], picture: space-time }
settings: { protocol: primary, failover: manual, program: quorums, latency: 100ms, client-latency: 100ms, apply: 0ms, jitter: 0 }
script:
  - write x 1
  - wait 2s
  - kill C
  - write x 2 to A
  - wait 2s
  - restart C
  - latency C -> A 250ms
  - wait 2s
  - expect store(C).x == 1
  - stop: A and B have `x=2`. C was down for that write, and still has `x=1`.
  - read x by 2 from A
  - wait 200ms
  - stop: A client reads x through A, which asks the other nodes.
  - ask
  - wait until last_read.ok
  - expect last_read.value == 2
  - stop: B's answer makes two of three, so A returns `x=2`.
  - wait 100ms
  - expect store(C).x == 1
  - stop: C's answer comes later, and shows A that C is behind.
  - wait 500ms
  - expect store(C).x == 2
predict:
  premise: "C missed `x=2`, and is the slowest to reply. A answers a read once it has two of three values, and repairs any old copy that it finds."
  ask: "When the client gets its answer, which value does C have?"
  measure: { probe: "store(C).x", at: "last_read != none and last_read.ok", means: "C still had {x}. Its repair came after the answer." }
  options:
    - { id: right, text: "Still 1", match: "x == 1", why: "A and B were enough to answer, so A hadn't heard from C yet." }
    - { id: b, text: "Already 2", match: "x == 2", why: "A couldn't repair C before it had seen C's old value." }
