title: Raft's figure 7
about: >-
  G wins term 8. It backs up in each log until that agrees with its own, and replaces the rest, even in D's longer
  log. A to F are the paper's (a) to (f).
figure:
  source: Raft paper, 5.3
  also: log inconsistencies repair matching
  offers: { truncate-on-rejoin: [on, off] }
logs:
  A: [1, 1, 1, 4, 4, 5, 5, 6, 6]
  B: [1, 1, 1, 4]
  C: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]
  D: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]
  E: [1, 1, 1, 4, 4, 4, 4]
  F: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]
  G: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
settings: { clients: 1, jitter: 0, replication: quorum, elections: by-hand }
script:
  - wait 500ms
  - stop: Seven nodes come back with different logs, and nobody leads.
  - timeout G
  - wait 450ms
  - stop: G asks for votes. C and D refuse, because their logs are more up to date.
  - wait until leader == G
  - stop: G wins term 8 without them, and begins it with an empty entry, number 11.
  - ask
  - wait until log(C) == log(G) and log(D) == log(G)
  - stop: G's log wins. C loses its entry of term 6, and D its two of term 7.
  - wait until log(E) == log(G) and log(F) == log(G)
  - wait 500ms
  - stop: E and F agree with G only further back, so G backs up, and replaces the rest.
  - wait 1s
  - expect term == 8 and log(D).kept == 10
predict:
  ask: "G leads term 8. D has 12 entries: how many does it keep?"
  measure: { probe: "log(D).kept", means: "D keeps {x} of its own entries. Number 11 is G's." }
  options:
    - { id: right, text: "Ten", match: "x == 10", why: "The rest differ from G's log." }
    - { id: b, text: "Eleven", match: "x == 11", why: "G's entry 11 has another term." }
    - { id: c, text: "All twelve", match: "x == 12", why: "The leader's log wins, even over a longer one." }
