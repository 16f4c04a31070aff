# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', shards: '3', replication-factor: '3'}
script:
- {at: 18.048ms, do: write x 1}
- {at: 2570.99ms, do: load writes 2/s}
- {at: 4888.638ms, do: kill B}
- {at: 10075.787ms, do: load stop}
- wait 2638.602ms
