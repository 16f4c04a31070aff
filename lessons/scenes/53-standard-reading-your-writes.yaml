title: Reading your writes
about: >-
  Your read reaches C before your own write does, so you get the old value. Read-your-writes consistency rules this
  out, for example by reading from the leader.
figure:
  source: DDIA, chapter 5 (1st edition) or 6 (2nd) · Cambridge, 5.2
  also: read-your-writes read-after-write stale read replication lag
  offers: { session: [none, read-your-writes], replication: [async, quorum, sync] }
  focus: { entries: 2, picture: space-time }
settings: { clients: 1, failover: manual, jitter: 0 }
script:
  - write x 1
  - wait 2500ms
  - stop: Every node has `x=1`. From now on, copies take 2 s to reach C.
  - latency A -> C 2s
  - write x 2
  - wait until log(A).writes == 2
  - stop: You change x to 2, and A adds that to its log.
  - wait until last_write.ok
  - expect log(C).writes == 1
  - stop: You get your `OK`, while C's copy is still on its way.
  - ask
  - read x from C
  - wait until last_read.ok
  - expect last_read.value == 1
  - stop: Your read gets to C before the copy does, and finds the old value.
  - wait until log(C).writes == 2
  - expect not read_your_writes
predict:
  premise: "Replication is asynchronous, and copies take 2 s to reach C. You change x from 1 to 2."
  ask: "Right after your `OK`, you read x from C. What do you get?"
  measure: { probe: "last_read.value", means: "C answered with the old value, {x}." }
  options:
    - { id: right, text: "The value 1", match: "x == 1", why: "Your read overtook your write." }
    - { id: b, text: "The value 2", match: "x == 2", why: "The copy was still on its way to C." }
    - { id: c, text: "An error", match: "x == none", why: "C didn't know that it was behind." }
