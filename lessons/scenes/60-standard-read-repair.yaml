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
  premise: "There's no leader, and C missed `x=2` while it was down. A client reads x through A, which asks every node."
  ask: "Which value does C have after the read?"
  measure: { probe: "store(C).x", means: "After the read, C has {x}." }
  options:
    - { id: a, text: "Still 1", match: "x == 1", why: "A saw C's old value, and sent it the newer one." }
    - { id: right, text: "Now 2", match: "x == 2", why: "The read found the old copy." }
