"""Templates for new lessons, questions, challenges and outages. Each of them passes `lessons check`."""

_BET = """\
```predict
ask: "When the leader appends a write, how many followers have it?"
measure: { run: bet, probe: "2 - lag(B) - lag(C)" }
options:
  - { id: none, text: "None yet", match: "x == 0" }
  - id: both
    text: "Both of them"
    match: "x > 0"
    mis: M-REPL-INSTANT
    why: "The entry still has to travel to them."
    show: [ "write y 1", "wait until lag(B) == 1 within 5s", "expect lag(C) == 1" ]
```
```run
id: bet
do: [ "write y 1", "wait until lag(B) == 1 within 5s", "expect lag(C) == 1" ]
```
"""

LESSON = (
    """\
---
version: @VERSION@
id: @ID@
rev: 1
title: @TITLE@
minutes: 5
level: 1
status: wip
course: Your own lessons
needs: []
concepts: []
misconceptions: [M-REPL-INSTANT]
scene: three-nodes
settings: { clients: 1 }
seed: [1, 2, 3]
goal: After this you can say when a follower has what its leader has.
plain: true
keep: A copy is always a little late.
---

## look: Watch an entry arrive
A is the `leader`. Write something, and watch it reach each `follower`.

This text is Markdown: at most 120 words in a step.

```focus
logs: columns
```
```scene
use: three-nodes
only: [write, read]
```
```do
goal:
  - id: stored
    text: "Both followers have a new entry"
    now: "node(A).last_index >= 1 and lag(B) == 0 and lag(C) == 0"
solution: [ "write x 1", "wait 3s" ]
hints: [ "Press *Write*." ]
nudges:
  - id: reading
    when: "count(reads) > 0 and count(writes) == 0"
    say: "A read changes nothing. Write something."
    misfire: [ "read x", "wait 2s" ]
```

## bet: Make a prediction
You're about to send `y=1` to A.

```focus
logs: columns
```
```scene
use: three-nodes
still: true
```
"""
    + _BET
    + """\
```reflect
answer: A follower lags by as long as a message takes to arrive.
```

## recall: Check yourself

```quiz
id: later
ask: "When does a follower have a write?"
answer: after
options:
  - id: at-once
    text: "At the same moment as the leader"
    mis: M-REPL-INSTANT
    why: "The entry has to travel first."
  - { id: after, text: "One message later than the leader", why: "That's what you saw." }
```

## keep: What you can do now

```poster
```

- Say when a `follower` has a write: one message after its `leader`.
"""
)

QUESTION = (
    """\
---
version: @VERSION@
id: @ID@
rev: 1
title: @TITLE@
question: When does a follower have a write?
topic: Basics
minutes: 5
level: 1
status: wip
needs: []
concepts: []
misconceptions: [M-REPL-INSTANT]
scene: three-nodes
seed: [1, 2, 3]
goal: After this you can say when a follower has what its leader has.
---

## say: Say it first

Answer as you would in an interview. This text is Markdown: at most 120 words in a step.

## bet: Right after the write

Replication takes messages, and messages take time.

"""
    + _BET
    + """
## answer: The short answer

```short_answer
callouts:
  - { at: copies, text: "one message later" }
  - { at: writes, text: "lost if it isn't copied" }
  - { at: "node:C", text: "watch its lag" }
sentences:
  - id: later
    heading: "One message later"
    say: "A follower gets a write one message after its leader, so the delay depends on the network."
    covers: [later]
    play: [ "write x 1", "wait until lag(B) == 1", "wait until lag(B) == 0 and lag(C) == 0" ]
    expect: "store(A).x == 1 and log(B) == log(A)"
    number: "{time}"
    measured: "after the client sent it, both followers had the write."
  - id: then
    heading: "Until then, it can be lost"
    say: "If the leader dies first, the write is lost. Waiting for a follower is safer, but slower."
    covers: [failure, trade-off]
    set: { replication: async }
    before: [ "set send-delay 2s" ]
    play: [ "write x 1", "wait until last_write.ok", "kill A", "wait until leader != none within 60s" ]
    expect: "lost == 1"
    number: "{lost} {write|writes}"
    measured: "{was|were} only on A."
  - id: shown
    heading: "Watch the lag"
    say: "PostgreSQL shows how far behind each follower is in pg_stat_replication."
    covers: [system]
    marks: [logs, lag]
    before: [ "latency A -> C 5s" ]
    play: [ "write x 1", "write y 2", "wait 3s" ]
    expect: "lag(C) == 2"
    number: "{behind(C)} {write|writes}"
    measured: "{was|were} still on the way to C."
```

## hidden: What the short answer hides

```hides
points:
  - id: cut
    say: "If its link is cut, a follower stays behind and doesn't know it."
    marks: [logs, lag]
    before: [ "cut A C" ]
    play: [ "write x 1", "wait 3s" ]
    expect: "lag(B) == 0 and lag(C) == 1"
    number: "{behind(C)} {write|writes}"
    measured: "never reached C."
```

## more: What a senior adds

```follow_ups
questions:
  - ask: "How would you notice?"
    answer: "Compare the end of the leader's log with what each follower has applied."
```
```rubric
points:
  - { id: later, core: true, text: "I said that a follower gets a write one message after its leader." }
  - { id: failure, core: true, text: "I said that the write is lost if the leader dies first." }
  - { id: trade-off, text: "I said that waiting for a follower is safer, but slower." }
  - { id: system, text: "I said where a real system reports its lag." }
```
```quiz
id: at-once
ask: "When does a follower have a write?"
answer: after
options:
  - id: same
    text: "At the same moment as the leader"
    mis: M-REPL-INSTANT
    why: "The entry has to travel first."
    show: [ "write x 1", "wait until node(A).last_index >= 1 within 5s", "expect lag(B) == 1" ]
  - { id: after, text: "One message later than the leader", why: "That's how long it takes to arrive." }
```
```senior
text: |
  - **Lag** can be measured in entries or in seconds. They aren't the same.
```
"""
)

CHALLENGE = """\
---
version: @VERSION@
id: @ID@
rev: 1
title: @TITLE@
minutes: 3
level: 1
status: wip
needs: []
concepts: []
scene: three-nodes
seed: [1, 2, 3]
goal: Leave one follower behind while the other has everything.
---

## behind: One behind
Keep one follower out of date, without killing, pausing or removing a node.

```do
forbid: [kill, pause, remove]
goal:
  - id: apart
    text: "For two seconds B has an entry that C lacks"
    held: { for: 2s, that: "lag(B) == 0 and lag(C) >= 1" }
solution: [ "cut A C", "write x 1", "wait 5s" ]
hints: [ "Replication needs a link." ]
nudges:
  - id: both
    when: "node(A).last_index >= 1 and lag(B) == 0 and lag(C) == 0"
    after: 2s
    say: "Both followers have it. What would keep a message from arriving?"
    misfire: [ "write x 1", "wait 6s" ]
```
```explain
text: A follower that can't be reached keeps serving the data it has.
```
"""

OUTAGE = """\
---
version: @VERSION@
id: @ID@
rev: 1
title: @TITLE@
minutes: 4
level: 2
status: wip
scene: three-async
seed: [1, 2, 3]
goal: A leader died with a write that nobody else had.
keep: "An `OK` is only as safe as the copies it waited for."
---

## watch: What happened
A loses its network, takes one more write, and dies.

```scene
still: true
```
```run
id: crash
text: Watch it happen
do: [ "cut A B", "cut A C", "write x 1", "wait 2s", "kill A", "expect leader == none" ]
```

## decide: You're on call

```scene
still: true
```
```decide
ask: Nobody can write. What do you do?
options:
  - id: promote
    text: Promote B now
    really: true
    do: [ "promote B", "wait 3s" ]
    expect: "lost == 1"
    measured: "{lost} lost"
    why: Writes work again at once, but B never got the last one.
  - id: repair
    best: true
    text: Wait until A is repaired
    do: [ "wait 5s", "heal", "restart A", "wait 3s" ]
    expect: "lost == 0"
    measured: "{lost} lost"
    why: Nothing is lost, but nobody could write in the meantime.
```

## cure: The same failure again

```scene
use: three-async
still: true
```
```try
ask: Which setting loses no write that got its OK?
repeat: [crash]
do: [ "promote B", "wait 3s" ]
options:
  - { id: alone, text: Wait for nobody, expect: "lost == 1", measured: "{lost} lost", why: Only A had it. }
  - id: majority
    text: Wait for a majority
    set: { replication: quorum }
    solves: true
    expect: "lost == 0"
    measured: "{lost} lost"
    why: The write never got its OK, so its client knows that it has to check.
```

## report: The report

```poster
```
```report
title: The title of the public report
url: https://example.com/report
simplified: |
  - Three nodes stand for the whole cluster.
```
"""

CASE = """\
version: @VERSION@
title: "@TITLE@"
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
"""

LECTURE = """\
version: @VERSION@
title: "@TITLE@"
about: What an OK promises, in one prediction and one crash.
minutes: 15
order:
  - show: join
    minutes: 1
  - slide: |
      # Today

      - What an `OK` promises
      - What a crash can take back
    minutes: 1
  - poll: Have you ever lost data that was saved?
    options: [Yes, No, I wouldn't know]
    minutes: 1
  - lesson: lost-after-ok
    steps: [orders, bet]
    minutes: 6
    notes: |
      Only you see these notes, on the console.
      After the vote, give people a minute to convince a neighbour.
  - scenario: quorum-survives
    minutes: 3
  - show: playground
    minutes: 2
  - end: An OK is only as safe as the copies it waited for.
    minutes: 1
"""

STARTERS = {
    "interview": QUESTION,
    "challenges": CHALLENGE,
    "outages": OUTAGE,
    "cases": CASE,
    "lectures": LECTURE,
}
"""Templates by folder; in any other folder, a new file is a lesson."""
