# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', shards: '3', replication-factor: '3'}
script:
- {at: 25.094ms, do: write x 1}
- {at: 5945.831ms, do: load writes 2/s}
- {at: 8301.539ms, do: kill B}
- {at: 14470.707ms, do: load stop}
- wait 4697.417ms
