version: 1
title: Replication in 50 minutes
about: >-
  A first lecture on leaders and followers. One shop loses a write, learns to keep it, and grows to two shards.
  It has six predictions, and assumes only that you've used a database.
minutes: 50
terms: [node, log, replication, leader, follower, stale read, consistency, asynchronous, failover, majority, synchronous,
  durability, availability, quorum, shard]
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
      Each cure has a price, which the next step shows.
      At the end, ask: “Can two groups of two, out of three nodes, have nobody in common?” They can't, and that's why a majority works.

  - try: sync-or-async
    votes: [leader-dies, read]
    title: The three modes, side by side
    minutes: 9
    notes: |
      This is the heart of the lecture. All three clusters get the same write and the same fault, and each press fills a row.
      Say: “Now you're the shop, and x is your price.”
      Where there's no vote, let the class call out the next row before you press.
      Ask which mode they'd choose for payments, and which for page views.
      You should be about 32 minutes in at the end of this. Then say: “Our shop survives now. Can it grow?”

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
    steps: [names, draw, keep]
    title: What to take home
    minutes: 3.5
    notes: |
      Ask who uses one of these systems.

  - end: What does your own database wait for before it says OK?
    minutes: 1
    notes: |
      You have five minutes left for questions. To try one out, go back to its slide and press W.
