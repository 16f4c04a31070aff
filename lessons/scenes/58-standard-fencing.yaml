title: Fencing
about: >-
  A is cut off, so the operator switches it off before promoting B. This is fencing, or STONITH. Client 1 gets no
  answer, and the seat is sold only once.
figure:
  source: DDIA, chapter 5 (1st edition) or 6 (2nd)
  also: STONITH prevent split brain
  focus: { entries: 2, picture: space-time }
settings: { nodes: 2, operation-timeout: 2s, failover: manual, jitter: 0 }
script:
  - read seat by 1
  - read seat by 2
  - wait 700ms
  - stop: A leads. Both clients have seen that the last seat is free.
  - partition A client 1 | B client 2
  - wait 1s
  - stop: The network splits, with one node and one client on each side.
  - fence A
  - kill A
  - wait 1s
  - stop: The operator can't tell whether A is dead, and cuts its power to be sure.
  - promote B
  - wait 1s
  - stop: Only then does the operator promote B.
  - ask
  - write seat Jo by 1 to A
  - write seat Ed by 2 to B
  - wait 1s
  - expect acknowledged == 1
  - stop: Both clients book the seat. B says `OK` to Ed, and Jo's request reaches nobody.
  - wait 1200ms
  - expect always(leaders < 2) and acknowledged == 1
predict:
  premise: "Replication is asynchronous, and the network is split. An operator cuts A's power, and then promotes B."
  ask: "A client on each side books the last seat. How many get an `OK`?"
  measure: { probe: "acknowledged", means: "Only {x} client got an `OK`." }
  options:
    - { id: a, text: "Neither", match: "x == 0", why: "B didn't need A to say OK." }
    - { id: right, text: "One", match: "x == 1", why: "A was off before B took over." }
    - { id: c, text: "Both", match: "x == 2", why: "A was off, so it couldn't answer." }
