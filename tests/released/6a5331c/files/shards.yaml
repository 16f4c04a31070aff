# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', shards: '3', replication-factor: '3'}
script:
- {at: 19.683ms, do: write x 1}
- {at: 2805.389ms, do: load writes 2/s}
- {at: 5667.643ms, do: kill B}
- {at: 11073.426ms, do: load stop}
- wait 3160.887ms
