# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', replication: quorum}
script:
- {at: 53.335ms, do: write x 1}
- {at: 3039.505ms, do: load writes 2/s}
- {at: 5830.555ms, do: kill B}
- {at: 11787.704ms, do: load stop}
- wait 5675.543ms
