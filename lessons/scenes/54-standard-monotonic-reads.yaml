title: Monotonic reads
about: >-
  Client 2 reads from B, and then from C, which is further behind. Time seems to run backwards. Monotonic reads rule
  this out, for example by keeping each client on one replica.
figure:
  source: DDIA, chapter 5 (1st edition) or 6 (2nd)
  also: replication lag going back in time
  offers: { session: [none, monotonic-reads] }
  focus: { entries: 2, picture: space-time }
settings: { failover: manual, jitter: 0 }
script:
  - write x 1
  - wait 2500ms
  - stop: Every node has `x=1`. From now on, copies take 3 s to reach C.
  - latency A -> C 3s
  - write x 2
  - wait 1s
  - expect log(B).writes == 2 and log(C).writes == 1
  - stop: Client 1 changes x to 2. B has its copy, but C's is still on its way.
  - read x from B by 2
  - wait until last_read.ok
  - expect last_read.value == 2
  - stop: Client 2 reads from B, and sees the new value.
  - ask
  - wait 200ms
  - read x from C by 2
  - wait until last_read.ok
  - expect last_read.value == 1
  - stop: It reads again, from C, and sees the old value.
  - wait until log(C).writes == 2
  - expect not monotonic_reads
predict:
  premise: "Copies take 3 s to reach C. Client 1 changes x from 1 to 2. A second later, client 2 reads 2 from B."
  ask: "It reads again at once, from C. What does it get?"
  measure: { probe: "last_read.value", means: "Client 2 read 2, and then {x}." }
  options:
    - { id: a, text: "An error", match: "x == none", why: "C didn't know that it was behind." }
    - { id: b, text: "The value 2", match: "x == 2", why: "C didn't know what the client had seen." }
    - { id: right, text: "The value 1", match: "x == 1", why: "C was further behind than B." }
