# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', shards: '3', replication-factor: '3'}
script:
- {at: 28.605ms, do: write x 1}
- {at: 3492.067ms, do: load writes 2/s}
- {at: 7s, do: kill B}
- {at: 13278.247ms, do: load stop}
- wait 3846.92ms
