title: A write, then a failover
about: >-
  With asynchronous replication, A says OK before its copies leave. It dies in between, so the new leader never gets
  the write.
figure:
  title: A write lost in a failover
  source: DDIA, chapter 5 (1st edition) or 6 (2nd)
  also: data loss durability
  focus: { entries: 2, picture: space-time }
settings: { clients: 1, send-delay: 1s, failover: manual, jitter: 0 }
script:
  - wait 500ms
  - stop: Replication is asynchronous, and A's copies leave a second late.
  - write x 1
  - wait until last_write.ok
  - expect log(B).writes == 0 and log(C).writes == 0
  - stop: You write `x=1`, and A says `OK`.
  - ask
  - wait 200ms
  - kill A
  - wait 1s
  - stop: A dies before its copies leave.
  - promote B
  - wait 1s
  - stop: An operator makes B the leader.
  - read x from B
  - wait until last_read.ok
  - expect lost == 1
predict:
  premise: "A's copies leave a second late. It dies 0.2 s after its `OK` to `x=1`."
  ask: "B is promoted, and you read x from it. What do you get?"
  measure: { probe: "last_read.value" }
  options:
    - { id: a, text: "The value 1, since you had an OK", match: "x == 1", why: "Only A had the write." }
    - { id: right, text: "No value, as if you had never written", match: "x == none", why: "The write died with A." }
