# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
logs:
  A: [1, 1, 2]
  B: [1, 1]
  C: [1, 1, 1, 1]
terms: {A: 3}
settings: {elections: by-hand, replication: quorum}
script:
- {at: 106.456ms, do: timeout A}
- {at: 9191.762ms, do: write x 1}
- wait 7035.098ms
