title: A read after a missed write
about: >-
  A and B took the write, and B and C answer the read. With W + R > N, the two groups share a node. Here that's B,
  whose newer value wins. C keeps it too.
figure:
  title: Quorum overlap
  source: DDIA, chapter 5 (1st edition) or 6 (2nd) · Cambridge, 5.2
  also: leaderless read and write quorums
  offers: { write-quorum: [1, 2, 3], read-quorum: [1, 2, 3] }
  focus: { logs: none, values: [x], shows: [quorums] }
settings: { protocol: primary, failover: manual, program: quorums, latency: 100ms, client-latency: 100ms, apply: 0ms, jitter: 0 }
script:
  - write x 1
  - wait 2s
  - stop: There's no leader. Writes and reads each wait for two of the three nodes.
  - kill C
  - write x 2 to A
  - wait 2s
  - expect last_write.ok
  - stop: C is down, so only A and B store `x=2`. That's enough for an `OK`.
  - restart C
  - kill A
  - wait 2s
  - expect store(C).x == 1
  - stop: C comes back with its old value, and then A goes down.
  - ask
  - read x by 2 from C
  - wait 250ms
  - expect store(C).x == 1
  - stop: A client asks C, which needs a second answer. B sends its own, `x=2`.
  - wait until last_read.ok
  - expect not last_read.stale
  - wait 1s
predict:
  premise: "There's no leader. Writes and reads each wait for two of three nodes. C missed `x=2`, and now A is down."
  ask: "A client asks C for x. What does it get?"
  measure: { probe: "last_read.value", means: "The client got {x}, the newest value. C kept it too." }
  options:
    - { id: a, text: "The value 1", match: "x == 1", why: "C asked B too, and B's value was newer." }
    - { id: right, text: "The value 2", match: "x == 2", why: "B is in both quorums." }
    - { id: c, text: "An error", match: "x == none", why: "B and C were enough for a read." }
