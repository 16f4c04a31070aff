# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', replication: quorum}
script:
- {at: 4.825ms, do: write x 1}
- {at: 2217.708ms, do: load writes 2/s}
- {at: 4922.138ms, do: kill B}
- {at: 9870.206ms, do: load stop}
- wait 2660.136ms
