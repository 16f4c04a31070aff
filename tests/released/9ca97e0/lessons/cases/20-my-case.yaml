version: 1
title: "My case"
minutes: 10
about: One choice, and one crash.
opening: We keep orders in a database with three nodes. How should it confirm them?
facts:
  - id: loss
    ask: Can we lose a confirmed order?
    say: No, never.
    big: "0"
    small: orders lost
    missed: Can we lose a confirmed order? That decides the design.

set: { latency: 50ms, client-latency: 2ms, flush: 1ms, apply: 0ms, clients: 1, operation-timeout: 1s }
choices:
  - id: mode
    ask: When do you confirm an order?
    holders: has the order when it's confirmed
    options:
      - { id: majority, text: Once a majority has it, set: { replication: quorum } }
      - { id: alone, text: As soon as the leader has it, set: { replication: async } }

estimate:
  ask: How long does an order take?
  do: [load writes 50/s, wait 1s]
  speed: 0.5
  measure: { p99: "latency(writes, 99%)" }
  say: "{confirmed} orders, measured."
  result: { label: p99 of an order, value: p99 }

break:
  ask: The leader is cut off, and then it dies. What happens?
  steps:
    - do: [cut A B, cut A C, wait 200ms, kill A, load writes 2/s]
      say: A is gone.
    - do: [wait until confirmed > 5 within 30s]
      measure: { down: outage }
      bad: lost > 0
      say: "{leader} takes over."
  results:
    - { label: without orders, value: down, draw: bar }
    - { label: confirmed orders lost, value: lost, limit: 0, fact: loss }
  verdict:
    - { when: lost > 0, say: "We lost {lost} orders." }
    - { when: worst_lost > 0, say: "That was luck. Another fault loses {worst_lost} {order|orders}." }
    - { say: "Nothing is lost, and we were back in {down}." }

# One run can't show that nothing is ever lost, so each design is also tried under these faults.
search:
  moments: [0s, 400ms]
  first: [load writes 20/s, wait 300ms]
  faults:
    - name: the leader is cut off
      do: [partition A, load writes 2/s]
      say: A is cut off from B and C.
  steps:
    - do: [wait 10s]
      say: "{leader} leads now."

probes_count: 1
probes:
  - id: why-lost
    skill: fail
    when: lost > 0
    ask: Where are those {lost} orders?
    answer: Only on A. I'd wait for a majority before I confirm one.
  - id: price
    skill: fail
    ask: What did that cost?
    answer: One round trip to a follower, so an order takes {p99}.

debrief:
  opening: Here's how it went.
  skills:
    - id: fail
      name: Thinks through a failure
      stage: break
      practise: [sync-or-async]
      junior: A follower takes over.
      senior: They elect a leader, which takes about {down}.
      staff: And I'd check which confirmed orders the new leader has.

expect:
  - { when: mode == majority, that: lost == 0 }
  - { when: mode == alone, that: lost > 0 }
