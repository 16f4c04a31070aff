# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', replication: quorum}
script:
- {at: 25.195ms, do: write x 1}
- {at: 3256.149ms, do: load writes 2/s}
- {at: 6572.538ms, do: kill B}
- {at: 11321.912ms, do: load stop}
- wait 4070.284ms
