version: 1
title: Replication in 50 minutes
about: >-
  A first lecture, with six predictions. One shop loses a write, learns to keep it, survives a split network,
  and grows to two shards. You only need to have used a database.
minutes: 50
terms: [log, leader, follower, stale read, consistency, asynchronous, failover, majority, synchronous,
  durability, availability, quorum, heartbeat, split brain, shard]
order:
  - show: join
    minutes: 1
    notes: |
      Leave this up while people sit down. Anyone can vote by holding up fingers, even the whole class.
      Say: “One copy of your data is one accident away from none. Today is about what copies give us, and what they cost.”
      Say: “You'll predict, and then we'll run it.” If they vote by phone, add: “Nobody sees who voted for what.”

  - lesson: whole-pattern
    steps: [one, followers, copy]
    title: Why keep copies?
    minutes: 3
    notes: |
      Teach the picture: each circle is a machine, its log is stacked below it, and the crown marks the leader.
      Write three words on the board, and leave them there: leader, follower, log.
      To move on, say: “Copies also earn their keep on days when nothing breaks.”

  - lesson: whole-pattern
    steps: [reads, stale, consistent]
    title: Reading from the copies
    minutes: 6
    notes: |
      Here, the column below a machine shows how busy it is.
      After the vote, stress that nothing is broken. Every machine did its job, and the shop still showed the old price.
      To move on, say: “That copy was only late. What if it never comes?”

  - lesson: whole-pattern
    steps: [failover, back]
    title: The leader dies
    minutes: 9
    notes: |
      If the class is split, let neighbours talk, and vote again.
      To move on, say: “The shop had an OK, and the write is gone. How could we have kept it?”

  - lesson: whole-pattern
    steps: [sync, kept, stopped, resumed]
    title: Keeping the write
    minutes: 4
    notes: |
      Each cure has a price, which the next step shows. The small letters below an entry are the followers that it waits for.
      At the end, ask: “Can two groups of two, out of three nodes, have nobody in common?” They can't, and that's why a majority works.

  - try: sync-or-async
    votes: [read]
    title: The three modes, side by side
    minutes: 5.5
    notes: |
      All three clusters get the same write and the same fault, and each press fills a row. The links are slowed down.
      Where there's no vote, let the class call out the next row before you press.
      Sync's read is fresh because this C applies a write, and so shows it, as soon as it confirms it. Many real followers confirm first.
      You should be about 29 minutes in at the end of this. Then say: “We skipped something. How did B know that A was dead?”

  - scenario_file: |
      version: 1
      title: Heartbeats and timers
      figure: { clients: [the shop], focus: { entries: 2, shows: [writes] } }
      settings: { clients: 1, jitter: 0, latency: 200ms }
      script:
        - set election-timeout-max 9s on C
        - set election-timeout-min 9s on C
        - write price 1
        - wait 2100ms
        - stop: How did B notice A's death? Let's rewind. The dots are *heartbeats*, which A sends every second. Each resets a follower's timer, drawn as a ring.
        - wait 500ms
        - kill A
        - wait 2800ms
        - expect node(B).role == follower
        - stop: A dies, and nobody is told. Its heartbeats just stop, so the timers run down.
        - wait until node(B).role == candidate
        - wait 100ms
        - stop: B's timer runs out first. That's a *timeout*. B takes A for dead, and asks for votes.
        - wait until leader == B
        - wait 1s
        - stop: B wins. But all it knows is that A went quiet. It would have seen the same if A were slow, or the network broken.
    title: How a death is noticed
    minutes: 2
    notes: |
      A short timeout gives you false alarms, and a long one gives you long outages.
      Write on the board: a timeout is a guess.
      To move on, say: “What if the guess is wrong?”

  - scenario_file: |
      version: 1
      title: A wasn't dead
      figure: { clients: [Jo, Ed], focus: { entries: 2, shows: [writes, clients, leaders] } }
      settings: { replication: async, jitter: 0, empty-entry: when-needed, staggered-timeouts: on, quorum-check: off }
      script:
        - wait 700ms
        - partition A client 1 | B C client 2
        - wait until leader == B
        - wait 1s
        - expect leaders == 2
        - stop: This time, the network has split. B and C have elected B, but A never heard of it. Jo and Ed both want the shop's last lamp.
        - write lamp Jo by 1 to A
        - write lamp Ed by 2 to B
        - wait 4s
        - expect acknowledged == 2 and op(1).lost
        - stop: With async, each leader says `OK`, so the lamp is sold twice. That's *split brain*. After the repair, only B's log will count, and Jo will lose her order.
    title: Split brain
    minutes: 1.5
    notes: |
      Count the crowns. From where A stands, it's the other two that have gone quiet.
      Many leaders step down after a while without a majority. Until then, this is what happens.

  - scenario_file: |
      version: 1
      title: A cure, and its cost
      about: >-
        Only one side of a split can have a majority, so with a quorum, only that side's leader can say `OK`.
        The lamp is sold once, but Jo can't buy anything until the network is repaired.
      figure: { clients: [Jo, Ed], focus: { entries: 2, shows: [writes, clients] } }
      settings: { replication: quorum, jitter: 0, empty-entry: when-needed, staggered-timeouts: on, quorum-check: off }
      script:
        - wait 700ms
        - partition A client 1 | B C client 2
        - wait until leader == B
        - wait 1s
        - expect leaders == 2
        - stop
        - write lamp Ed by 2 to B
        - write lamp Jo by 1 to A
        - wait 4s
        - expect log(A).writes == 1 and op(1).ok
      predict:
        premise: The same split, but now with Quorum. Jo asks A for the lamp, and Ed asks B.
        ask: What does Jo hear?
        measure: { probe: op(2).outcome }
        options:
          - { id: ok, text: That the lamp is hers, match: x == ok, why: "A took her order, but it couldn't get a second copy." }
          - { id: sold, text: That the lamp is sold, match: x == failed, why: "A can't hear B, so it knows nothing of Ed's order." }
          - { id: waits, text: Nothing either way, match: x == pending, why: "A waits for a second copy, which can't get through. Only Ed has an `OK`." }
    title: The same split, with a quorum
    minutes: 3.5
    notes: |
      There are still two crowns. A quorum doesn't stop the old leader from leading, or from answering reads with an old price.
      The other cure is fencing: switch the old leader off before you replace it.
      To move on, say: “Our shop survives now. Can it grow?”

  - lesson: whole-pattern
    steps: [writes, shards]
    title: More writes than one leader can take
    minutes: 5
    notes: |
      The columns show how busy each machine is again.
      Write on the board: followers share the reads, and shards share the writes.

  - scenario_file: |
      version: 1
      title: The same pattern in Kafka
      system: kafka
      figure: { clients: [the shop] }
      settings: { shards: 3, clients: 1, jitter: 0 }
      script:
        - wait 1s
        - stop: Kafka stores streams of events. It calls a shard a *partition*, and a node a *broker*. Each row is one partition, and a *controller* picks its leader.
        - write lamp 1
        - wait 1s
        - write rug 1
        - wait 1s
        - write sofa 1
        - wait 1s
        - expect shard(lamp) != shard(rug) and shard(rug) != shard(sofa) and shard(lamp) != shard(sofa)
        - stop: A write's key picks its partition, whose log counts from 0. Here, each broker leads one partition and copies the other two. More brokers would share them out.
    title: The same pattern in Kafka
    minutes: 1
    notes: |
      The shards share three machines here, instead of having three each.

  - lesson: whole-pattern
    steps: [names, draw]
    title: The same parts in real systems
    minutes: 2
    notes: |
      Ask who uses one of these systems.

  - slide: |
      # What you get, and what it costs

      | you get | it costs |
      |---|---|
      | the same log everywhere | a limit on writes, per shard |
      | reads from followers | reads that can be stale |
      | failover | a risk of split brain |
      | a quick `OK`, with async | writes that can be lost |
      | durability, with a quorum | a slower `OK` |
    title: What to take home
    minutes: 1
    notes: |
      Let the class name the slide on which they saw each cost.

  - end: One leader takes the writes. Followers copy them, share the reads, and can take over.
    minutes: 0.5
    notes: |
      Ask everyone to look up one thing this week: what does their own database wait for before it says OK?
      You have five minutes left for questions.
