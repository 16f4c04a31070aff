# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', shards: '3', replication-factor: '3'}
script:
- {at: 52.85ms, do: write x 1}
- {at: 3277.79ms, do: load writes 2/s}
- {at: 6577.432ms, do: kill B}
- {at: 11743.085ms, do: load stop}
- wait 3628.988ms
