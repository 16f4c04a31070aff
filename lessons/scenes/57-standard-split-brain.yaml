title: A failover in a split network
about: >-
  A never hears that B was promoted, so both lead, and both say OK. They've sold one seat twice. Only the newer
  leader's log will count.
figure:
  title: Split brain
  source: DDIA, chapter 5 (1st edition) or 6 (2nd)
  also: two leaders network partition
  focus: { entries: 2, picture: space-time }
settings: { nodes: 2, failover: manual, jitter: 0 }
script:
  - read seat by 1
  - read seat by 2
  - wait 700ms
  - stop: A leads. Both clients have seen that the last seat is free.
  - partition A client 1 | B client 2
  - wait 1s
  - stop: The network splits, with one node and one client on each side.
  - promote B
  - wait 1s
  - expect leaders == 2
  - stop: An operator takes A for dead, and promotes B. A doesn't hear of it.
  - ask
  - write seat Jo by 1 to A
  - wait 400ms
  - expect log(A).writes == 1
  - stop: Client 1 books the seat for Jo, and A accepts.
  - write seat Ed by 2 to B
  - wait 1s
  - expect leaders == 2 and acknowledged == 2
predict:
  premise: "Replication is asynchronous, and the network is split. An operator takes A for dead, and promotes B."
  ask: "A client on each side books the last seat. How many get an `OK`?"
  measure: { probe: "acknowledged", means: "{x} clients got an `OK` for one seat." }
  options:
    - { id: a, text: "Neither", match: "x == 0", why: "Neither leader waited for the other node." }
    - { id: b, text: "One", match: "x == 1", why: "Promoting B didn't stop A." }
    - { id: right, text: "Both", match: "x == 2", why: "Each side had its own leader." }
