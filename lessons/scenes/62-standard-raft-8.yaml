title: Raft's figure 8
about: >-
  Entry 2 of term 2 was on a majority, but it wasn't committed. E's last entry was newer, so E won and replaced it. A
  to E are the paper's S1 to S5, from (c) to (d).
figure:
  source: Raft paper, 5.4.2
  also: commit entries from previous terms
  offers: { truncate-on-rejoin: [on, off] }
  then: figure-8-committed
logs:
  A: [1, 2, 4]
  B: [1, 2]
  C: [1, 2]
  D: [1]
  E: [1, 3]
settings: { clients: 1, jitter: 0, replication: quorum, elections: by-hand }
script:
  - wait 500ms
  - stop: Nobody leads now. While A led term 4, it copied its old entry of term 2 to a majority.
  - kill A
  - wait 1s
  - stop: A dies. Its entry of term 4 never reached anybody.
  - ask
  - timeout E
  - wait until leader == E
  - stop: E's last entry is from term 3, which beats term 2, so E wins term 5.
  - wait until log(B) == log(E) and log(C) == log(E)
  - stop: E replaces the entries of term 2 with its own.
  - restart A
  - wait until log(A) == log(E)
  - wait 1s
  - expect log(B).kept == 1
predict:
  ask: "E asks for votes. What happens to entry 2 of term 2?"
  measure: { probe: "log(B).kept" }
  options:
    - { id: a, text: "It stays: a majority has it", match: "x == 2", why: "Voters only compare last entries, and E's was newer." }
    - { id: right, text: "E wins, and replaces it", match: "x == 1", why: "E's last term beat theirs. Then A restarted, and dropped its last two entries." }
