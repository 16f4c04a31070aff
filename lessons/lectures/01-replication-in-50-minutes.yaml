version: 1
title: Replication in 50 minutes
about: >-
  A first lecture on leaders and followers: why databases keep copies, and what it means when one says OK.
  It has six predictions, and assumes only that you've used a database.
minutes: 50
order:
  - show: join
    minutes: 2
    notes: |
      Leave this up while people sit down. Anyone can vote by holding up fingers, even the whole class.
      Say: “One copy of your data is one accident away from none. Today is about what copies give us, and what they cost.”
      Say: “You'll predict, and then we'll run it.” If they vote by phone, add: “Nobody sees who voted for what.”

  - lesson: one-writer
    steps: [alone, copy, meet]
    title: Why keep copies?
    minutes: 4
    notes: |
      Ask who has ever lost a phone or a disk. That's the first reason for copies: the data outlives a machine.
      Teach the picture: each circle is a machine, its log is stacked below it, and the crown marks the leader.
      Write three words on the board, and leave them there: leader, follower, log.
      To move on, say: “Copies also earn their keep on days when nothing breaks.”

  - scenario: standard-read-replicas
    title: Copies share the reads
    minutes: 4
    notes: |
      That's the second reason. Here, the column below a machine shows how busy it is.
      The first vote is practice. Give it half a minute, and don't vote twice.
      To move on, say: “Copying takes time. What can happen in the meantime?”

  - lesson: lag
    steps: [moved, instant]
    title: Where is the parcel?
    minutes: 6
    notes: |
      After the vote, ask someone who expected an error: how would C find out that it's behind?
      Stress that nothing is broken here. Every machine did its job, and the parcel still went to Rome.
      To move on, say: “Oslo gets there in the end, as long as A stays alive. Suppose it doesn't.”

  - lesson: lost-after-ok
    steps: [orders, bet, fix, moment]
    title: The OK that didn't last
    minutes: 13
    notes: |
      This is the heart of the lecture, so take your time.
      After the first vote, give people two minutes to convince a neighbour who disagrees. Then vote again.
      Name it: an OK that waits for nobody is asynchronous replication.
      Write the estimate on the board: lost writes = writes per second × seconds of lag.
      The fix only needs a quick vote. Make sure that everyone sees its price: every OK is slower.
      The slider goes back to the shop that doesn't wait. Each press lets A last a little longer.
      To move on, say: “Waiting for one follower closed that gap. So why not wait for all of them?”

  - lesson: what-ok-promises
    steps: [all, race]
    title: How many copies should we wait for?
    minutes: 6
    notes: |
      Waiting for nobody loses orders. Waiting for everybody is synchronous replication, and it stops the shop. The compromise is a majority, or quorum.
      After the result, ask: “Can two groups of three, out of five nodes, have nobody in common?” They can't, and that's why a majority works.
      You should be 35 minutes in at the end of this. If you're late, skip the next item.

  - scenario: quorum-survives
    title: With a majority, a crash loses nothing
    minutes: 2
    notes: |
      There's no vote here. Ask the class to follow x=1: which nodes have it when A dies?
      The new leader needs a majority of the votes, and every confirmed write is on a majority. So some voter has it, and won't vote for a node that doesn't.
      To move on, say: “This leader really was dead. But how did the others know?”

  - lesson: split-brain
    steps: [cut, promote]
    title: Two leaders at once
    minutes: 6
    notes: |
      The picture has one new mark: the moving dots are heartbeats, by which a leader says that it's alive.
      They didn't know. From the outside, a dead node and an unreachable one look the same.
      After the result, ask which rule from today would have saved Jo. It's the majority: on its own, A could never have said OK.
      Name the other cure, too. Fencing means switching the old leader off before you promote a new one.

  - story: leader-dies
    title: What real databases do
    minutes: 4
    notes: |
      Here's a leader that's cut off and dies, on five real systems with their default settings.
      Before the crash, split the class into five groups, and give each one a system to watch. Did it say OK to x=2?
      The point isn't which one is best. Each default is a choice that somebody made for you.

  - show: playground
    title: Your turn
    minutes: 2
    notes: |
      Ask: “What do you want to break?” Take one suggestion, have its author predict the result, and try it.
      If nobody speaks up, write once, kill the leader, and watch the election.
      An election brings two new marks. A ring is a follower's timer, and a term is the number of an election.
      This is your buffer. Skip it if you're out of time.

  - end: An OK is only as safe as the copies it waited for.
    minutes: 1
    notes: |
      Set one task for next time: find out what an OK waits for in a database that you've used.
