version: 1
title: Failover in 20 minutes
about: >-
  The leader has gone quiet, and you're on call. Is it dead? Who takes over? And how do you stop the old one?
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
    minutes: 5.5
    notes: |
      Take one vote on each question. There's no time for a second.
      Say: “All you ever know is that you haven't heard from it. A short timeout gives you false alarms, and a long one gives you long outages.”
      Write on the board: 1. A timeout is a guess.
      To move on, say: “This time, it really is dead.”

  - lesson: failover
    steps: [night, emergency]
    title: Who takes over?
    minutes: 5
    notes: |
      Let the result sink in: a healthy server deleted confirmed orders, and it was following the rules.
      Ask who should have been promoted, and how you'd know. It's B, and you'd compare where the logs end.
      Write on the board: 2. Promote the follower that's most up to date.
      To move on, say: “So far, the old leader has gone quietly.”

  - lesson: split-brain
    steps: [cut, promote]
    title: What about the old leader?
    minutes: 5
    notes: |
      Point back at the first line on the board. The engineer guessed that A was dead, and the guess was wrong.
      To move on, say: “Let's go back, and get it right.”

  - scenario_file: |
      version: 1
      title: Stop the old leader first
      figure: { clients: [Jo, Ed], focus: { entries: 2, shows: [writes, clients] } }
      settings: { replication: async, failover: manual, jitter: 0, operation-timeout: 2s, empty-entry: when-needed }
      script:
        - wait 700ms
        - partition A client 1 | B C client 2
        - wait 1500ms
        - stop: Go back to the split, with the seat still free. The engineer can't tell whether A is dead.
        - kill A
        - wait 1s
        - stop: To make sure, the engineer switches A off from the cloud console, which doesn't need this network. That's *fencing*.
        - promote B
        - wait 1s
        - expect leaders == 1
        - stop: Only then is B promoted, so there are never two leaders.
        - write seat Jo by 1 to A
        - write seat Ed by 2 to B
        - wait 2500ms
        - expect acknowledged == 1 and op(2).ok and lost == 0 and always(leaders < 2)
        - stop: Jo and Ed both click, and the seat is sold once, to Ed. The cost is that Jo gets no answer.
    title: Fencing
    minutes: 2.5
    notes: |
      Ask who on their team can cut a server's power at three in the morning, and over which network.
      Write on the board: 3. Fence the old leader first.

  - end: Silence can't tell you that a leader is dead, so make it safe to be wrong.
    minutes: 1
    notes: |
      Tick off the board for a cluster that votes: a timer is the guess, the newest log wins, and an old leader on its own has no majority.
      Ask everyone to look up one thing today: the first line of their own failover checklist.
