# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', replication: quorum}
script:
- {at: 31.264ms, do: write x 1}
- {at: 2801.904ms, do: load writes 2/s}
- {at: 5867.253ms, do: kill B}
- {at: 11135.598ms, do: load stop}
- wait 3605.184ms
