version: 1
title: "My lecture"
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
