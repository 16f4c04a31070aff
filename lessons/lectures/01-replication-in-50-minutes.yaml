version: 1
title: Replication in 50 minutes
about: >-
  A first lecture on leaders and followers. One shop grows from a single machine to two shards, and pays for each step.
  It has five predictions, and assumes only that you've used a database.
minutes: 50
terms: [node, log, replication, leader, follower, stale read, asynchronous, synchronous, majority, quorum, heartbeat, failover, shard]
order:
  - show: join
    minutes: 1.5
    notes: |
      Leave this up while people sit down. Anyone can vote by holding up fingers, even the whole class.
      Say: “One copy of your data is one accident away from none. Today is about what copies give us, and what they cost.”
      Say: “You'll predict, and then we'll run it.” If they vote by phone, add: “Nobody sees who voted for what.”

  - lesson: whole-pattern
    steps: [one, followers, copy]
    title: Why keep copies?
    minutes: 4
    notes: |
      Teach the picture: each circle is a machine, its log is stacked below it, and the crown marks the leader.
      Write three words on the board, and leave them there: leader, follower, log.
      To move on, say: “Copies also earn their keep on days when nothing breaks.”

  - lesson: whole-pattern
    steps: [reads, stale]
    title: Reading from the copies
    minutes: 5.5
    notes: |
      Here, the column below a machine shows how busy it is.
      After the vote, stress that nothing is broken. Every machine did its job, and the shop still showed the old price.
      To move on, say: “So why not wait for the copies?”

  - lesson: whole-pattern
    steps: [sync]
    title: Waiting for the copies
    minutes: 1.5
    notes: |
      Start a table on the board, with a row for async and one for sync. Its columns are: How fast is an OK? What if a follower dies? What if the leader dies?

  - scenario_file: |
      version: 1
      title: A follower dies
      settings: { clients: 1, replication: sync, latency: 200ms, client-latency: 100ms, jitter: 0 }
      figure: { focus: { entries: 3 } }
      script:
        - write order 1
        - wait until last_write.ok
        - kill C
        - wait 1s
        - stop: Replication is synchronous, and C has just died. A and B are fine.
        - ask
        - write order 2
        - wait until not last_write.pending within 20s
        - expect log(B).writes == 2 and last_write.outcome == unknown
      predict:
        premise: "Replication is synchronous. C is dead, and A and B are fine."
        ask: "You send another order. What happens?"
        measure: { probe: "last_write.latency", means: "After {x}, you gave up. A was still waiting for C." }
        options:
          - { id: copied, text: "It gets an OK once B has it.", match: "x >= 500ms and x < 2s", why: "A synchronous leader waits for every follower." }
          - { id: waits, text: "It waits, and gets no answer.", match: "x >= 2s", why: "With sync, one dead follower stops every write." }
          - { id: refused, text: "A refuses it straight away.", match: "x < 500ms", why: "A took the order, and even copied it to B." }
    minutes: 3.5
    notes: |
      If the class is split, let neighbours talk, and vote again.
      Fill in the second column: async carries on, and sync stops.
      To move on, say: “That's too high a price for our shop, so we go back to async. Then the leader dies.”

  - lesson: whole-pattern
    steps: [failover, back]
    title: Failover
    minutes: 5.5
    notes: |
      The picture has new marks. The moving dots are heartbeats, a ring is a follower's timer, and a term is the number of an election.
      Fill in the third column: async loses whatever the leader hadn't sent.
      To move on, say: “Waiting for nobody loses writes, and waiting for everybody stops them. Is there something in between?”

  - scenario_file: |
      version: 1
      title: Waiting for a majority
      settings: { clients: 1, replication: quorum, latency: 200ms, client-latency: 100ms, jitter: 0, staggered-timeouts: on }
      figure: { focus: { entries: 3 } }
      script:
        - wait 1s
        - cut A B
        - wait 100ms
        - stop: Now A waits for a *quorum*, which is two of the three nodes. Its wire to B has just broken.
        - write order 1
        - wait until last_write.ok
        - expect log(B).writes == 0 and log(C).writes == 1
        - stop: A and C have your order. That's a majority, so you get an `OK`.
        - ask
        - kill A
        - wait until node(C).term == 2 within 10s
        - wait 100ms
        - expect leader == none and node(B).term == 2
        - stop: A dies, and B asks for C's vote. C says no, because its own log is newer.
        - wait until leader != none within 20s
        - wait until log(B).writes == 1
        - wait 1s
        - expect lost == 0
      predict:
        premise: "A and C have your order, but B doesn't. A new leader needs two votes, and its own counts."
        ask: "A dies, and B asks for votes first. Who takes over?"
        measure: { probe: "leader", means: "{x} took over, and copied your order to B. Nothing is lost." }
        options:
          - { id: b, text: "B, and your order is lost.", match: "x == B", why: "A node doesn't vote for a log that's older than its own." }
          - { id: c, text: "C, and your order survives.", match: "x == C", why: "Any two majorities share a node, so some voter has the order." }
          - { id: nobody, text: "Nobody, until A comes back.", match: "x == none", why: "B and C are a majority without A." }
    minutes: 5
    notes: |
      Take your time over this vote. If the class is split, let neighbours talk, and vote again.
      After the result, ask: “Can two groups of two, out of three nodes, have nobody in common?” They can't, and that's why a majority works.
      Add a row for quorum to the table, and leave it empty.

  - scenario: standard-every-mode
    title: The three modes, side by side
    minutes: 6
    notes: |
      This is the heart of the lecture. Walk along the first row from left to right, and name each fault.
      Before each press, let the class say what the next row will look like. Then finish the table on the board.
      Ask which mode they'd choose for payments, and which for page views.
      You should be about 33 minutes in at the end of this. Then say: “Our shop survives now. Can it grow?”

  - lesson: whole-pattern
    steps: [writes, shards]
    title: More writes than one leader can take
    minutes: 5
    notes: |
      The columns show how busy each machine is again.
      Write on the board: followers share the reads, and shards share the writes.

  - try: spread-a-topic
    title: The same pattern in Kafka
    minutes: 3.5
    notes: |
      Kafka calls a node a broker, and a shard a partition. An offset is a position in a log.
      The high watermark is how far every in-sync replica has got. Readers see no further.
      Skip this if you're late.

  - lesson: whole-pattern
    steps: [names, draw]
    title: What to take home
    minutes: 3
    notes: |
      Ask who uses one of these systems, and whether they know what its OK waits for.

  - end: One leader takes the writes. Followers copy them, share the reads, and can take over.
    minutes: 1
    notes: |
      You have five minutes left for questions. To try one out, go back to its slide and press W.
