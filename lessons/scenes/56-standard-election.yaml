title: Leader election
about: >-
  Without A's heartbeats, B's timer runs out. B starts a new term and asks for votes. Its own vote and C's make two
  of three, which is a majority.
figure:
  source: Raft paper, 5.2 · Cambridge, 7.2
  also: failover vote term timeout
  offers: { failover: [automatic, manual] }
  focus: { logs: none }
settings: { clients: 1, replication: quorum, jitter: 0 }
script:
  - set election-timeout-max 9s on C
  - set election-timeout-min 9s on C
  - wait 1150ms
  - stop: A leads. The dots are its heartbeats, and each resets a follower's timer, drawn as a ring.
  - wait 350ms
  - kill A
  - wait 2800ms
  - stop: A dies. No more heartbeats come, so the timers run down.
  - ask
  - wait until node(B).role == candidate
  - wait 100ms
  - stop: B's timer runs out first. It starts term 2, votes for itself, and asks for votes.
  - wait 300ms
  - expect leader == none
  - stop: C hasn't voted in term 2, and B's log is as complete as its own, so it votes for B.
  - wait until leader != none
  - wait 500ms
  - expect leader == B and term == 2
predict:
  premise: "These nodes use Raft, and have the same log. A has died, and B's timer will run out first."
  ask: "Who leads next?"
  measure: { probe: "leader", means: "{x} won with two of three votes." }
  options:
    - { id: right, text: "B, with C's vote", match: "x == B", why: "A majority is enough." }
    - { id: b, text: "C, with B's vote", match: "x == C", why: "B asked first, and had voted for itself." }
    - { id: c, text: "Nobody, without A's vote", match: "x == none", why: "Two of three votes are enough." }
