version: 1
title: Kafka and PostgreSQL in 45 minutes
about: >-
  Both can promise you a second copy, and both promises have small print. Six questions about `synchronous_commit`,
  `acks = all` and the in-sync replicas, for people who know the basics of replication.
minutes: 45
order:
  - show: join
    minutes: 2
    notes: |
      Ask who runs PostgreSQL and who runs Kafka. Then ask who knows what their commits wait for.
      Draw a table on the board, with a column for each system. Its rows are: What does OK wait for? What if that copy is gone? What can readers see?

  - story: leader-dies
    title: The same crash, with default settings
    minutes: 5
    notes: |
      MySQL and etcd are here for comparison. Ask the class to watch PostgreSQL and Kafka, and to follow x=2.
      Fill in the first row. By default, PostgreSQL waits for its own disk, and Kafka for every replica that's in sync.
      To move on, say: “So we tell the database to wait for a second copy. What if there isn't one?”

  - lesson: real-systems
    steps: [night, postgresql, kafka, recall]
    title: When the second copy is gone
    minutes: 14
    notes: |
      Teach the picture first: each machine's log is stacked below it, and the moving dots are heartbeats. A striped entry can't be read yet.
      A number beside a log is a position in it: PostgreSQL says LSN, and Kafka says offset.
      A system that can't make its second copy has three choices: go on, wait or refuse. Don't list them yet.
      MySQL comes first, to show one of them. Two votes bring out the others, and a third compares them.
      Fill in the second row. Then ask which choice people would want for payments, and which for page views.
      To move on, say: “That customer on PostgreSQL is still waiting. Sooner or later, somebody presses Ctrl-C.”

  - scenario_file: |
      version: 1
      title: The commit hangs, so the client cancels it
      about: >-
        The commit was already on A's disk, so cancelling only ended the wait. Now everyone can see a row that no standby has.
      system: postgresql
      settings: { nodes: 2, synchronous_standby_names: FIRST 1 (b) }
      script:
        - kill B
        - wait 1s
        - stop: B is A's only synchronous standby, and it's down.
        - write x 1
        - wait 3s
        - expect last_write.outcome == pending
        - stop: A has the commit on its disk, and waits for B.
        - cancel operation 1
        - wait until last_write.outcome == ok within 5s
        - stop: The client cancels, and A reports the commit as done.
        - read x by 2 from A
        - wait until last_read.outcome == ok within 5s
        - expect last_read.value == 1 and node(B).last_index == 0
        - stop: Another client reads `x=1` from A.
    title: "PostgreSQL: cancelling doesn't undo a commit"
    minutes: 3
    notes: |
      There's no vote here. Just ask who expects a rollback.
      The commit was on the primary's disk before the wait began, so cancelling only ends the wait.
      Say: “If your driver cancels on a timeout, it can turn a synchronous commit into an asynchronous one.”

  - lesson: real-systems
    steps: [levels]
    title: "PostgreSQL: when can you read it?"
    minutes: 3
    notes: |
      Draw the standby's three stages on the board: write, flush, apply.
      Let neighbours agree on a setting, and then step along the track.
      Fill in the third row for PostgreSQL: a synchronous standby can still answer with old data.
      You should be 27 minutes in at the end of this. Then say: “Let's ask Kafka the same question.”

  - lesson: real-systems
    steps: [watermark]
    title: "Kafka: what readers can see"
    minutes: 5
    notes: |
      People who know Raft will want a majority. Ask one of them to explain why, before you run it.
      The line that appears in the logs is the high watermark.
      Fill in the third row for Kafka: readers only see what the whole ISR has.
      To move on, say: “Everything depends on that list. How short can it get?”

  - question: acks-all
    steps: [bet]
    title: "Kafka: how many is all?"
    minutes: 8
    notes: |
      Remind the class that we asked for two in-sync replicas earlier. This topic keeps the default minimum.
      Spend your time on the first vote. The second follows from it.
      Write the cure on the board: three replicas, min.insync.replicas = 2, and no unclean elections.

  - story: old-leader
    title: The old leader returns
    minutes: 4
    notes: |
      Ask the class to follow y=1, the write that only the old leader has.
      Kafka repairs the old leader by itself, and drops that write. PostgreSQL leaves the repair to you, or to a tool such as Patroni.
      Skip this if you're late, and take questions instead.

  - end: Ask what an OK waits for, and what happens when that copy is gone.
    minutes: 1
    notes: |
      Point at the table. Ask everyone to fill in a third column this week, for the system that they run.
