version: 1
title: Every kind of item – Woche 3
about: Two votes, and one item of each other kind.
minutes: 45
order:
  - lesson: lost-after-ok
    steps: [orders, bet]
    minutes: 8
    notes: |
      Ask for <hands> first.
      Then “why?”
  - title: The power cut
    scenario_file: |
      version: 1
      title: The power cut
      settings: { replication: async }
      script: [cut A B, cut A C, write x 2, wait until last_write.ok, stop, kill A, wait until leader != none]
      predict:
        ask: A is about to die. How many writes will be lost?
        measure: { probe: lost }
        options:
          - { id: none, text: None, match: x == 0, why: Only A had x=2. }
          - { id: one, text: One, match: x == 1 }
  - show: join
  - lesson: one-writer/meet
    language: de
  - question: my-question
  - scenario: quorum-survives
  - link: /play?v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000
  - compare: scenario=power-failure&runs=async,quorum
  - story: leader-dies
  - playground: /play?v=1&seed=7&set=nodes:5
  - slide: |
      # Two ways to say OK

      - **Async**: at once
  - poll: Five nodes. How many can fail?
    options: [One, Two, Three]
    answer: Two
    why: The other three are a majority.
  - { pdf: talk.pdf, digest: "0460bae86dc0dddf", pages: 1-2 }
  - lesson: ok-wait-17
  - try: sync-or-async
    system: kafka
  - end: Count the copies.
