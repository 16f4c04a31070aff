title: Leader and followers
about: >-
  The leader takes each write, and sends its log to the followers. A follower refuses writes, but answers reads from
  its own copy.
figure:
  source: DDIA, chapter 5 (1st edition) or 6 (2nd)
  also: single-leader primary backup replica
  offers: { send-delay: [0ms, 2s] }
  focus: { entries: 2, shows: [requests] }
settings: { failover: manual, jitter: 0 }
script:
  - write x 1
  - wait 2500ms
  - stop: A leads, and B and C follow. All three have `x=1`.
  - write x 2
  - wait until store(A).x == 2
  - stop: Client 1 sends its write to the leader, which adds it to its log.
  - wait until store(B).x == 2 and store(C).x == 2
  - stop: A sends the new entry to its followers, and each adds it to its own log.
  - ask
  - read x from C by 2
  - wait 200ms
  - stop: Client 2 sends its read to C, a follower.
  - wait until last_read.ok
  - wait 600ms
  - expect last_read.value == 2
predict:
  premise: "A leads. Client 1 writes `x=2`, and every node gets its copy."
  ask: "Client 2 then asks C for x. Who answers?"
  measure: { probe: "last_read.node", means: "{x} answered the read itself." }
  options:
    - { id: a, text: "A, once C has sent the client there", match: "x == A", why: "A follower redirects writes, but not reads." }
    - { id: right, text: "C, from its own copy", match: "x == C", why: "Followers can answer reads." }
