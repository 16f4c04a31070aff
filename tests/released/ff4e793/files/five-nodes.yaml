# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', replication: quorum}
script:
- {at: 22.794ms, do: write x 1}
- {at: 4189.324ms, do: load writes 2/s}
- {at: 8969.623ms, do: kill B}
- {at: 15175.253ms, do: load stop}
- wait 5824.747ms
