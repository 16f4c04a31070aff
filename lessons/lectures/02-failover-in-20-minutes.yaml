version: 1
title: Failover in 20 minutes
about: >-
  The leader has gone quiet, and you're on call. Is it dead? Who takes over? And what if it comes back?
  A short talk with three predictions, for people who know what a leader and a follower are.
minutes: 20
order:
  - show: join
    minutes: 1
    notes: |
      Put this up before you begin, so that it takes no time.
      Say: “It's three in the morning, and your database has stopped answering. You have three decisions to make, and we'll get each one wrong.”

  - lesson: dead-or-quiet
    steps: [night, freeze]
    title: Is the leader dead?
    minutes: 6
    notes: |
      Take one vote on each question. There's no time for a second.
      Say: “All you ever know is that you haven't heard from it. A short timeout gives you false alarms, and a long one gives you long outages.”
      Write on the board: 1. A timeout is a guess.
      To move on, say: “This time, it really is dead.”

  - lesson: failover
    steps: [night, emergency]
    title: Who takes over?
    minutes: 5.5
    notes: |
      Let the result sink in: a healthy server deleted confirmed orders, and it was following the rules.
      Ask who should have been promoted, and how you'd know. It's B, and you'd compare where the logs end.
      Write on the board: 2. Promote the follower that's most up to date.
      To move on, say: “So far, the old leader has gone quietly.”

  - lesson: split-brain
    steps: [cut, promote]
    title: What about the old leader?
    minutes: 6.5
    notes: |
      Point back at the first line on the board. The engineer guessed that A was dead, and the guess was wrong.
      Write on the board: 3. Stop the old leader first. That's called fencing.

  - end: You can't know that a leader is dead, so make it safe to be wrong.
    minutes: 1
    notes: |
      Tick off the board for a cluster that votes: a timer is the guess, the newest log wins, and an old leader on its own has no majority.
      Ask everyone to look up one thing today: the first line of their own failover checklist.
