# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', shards: '3', replication-factor: '3'}
script:
- {at: 20.99ms, do: write x 1}
- {at: 3658.502ms, do: load writes 2/s}
- {at: 6760.733ms, do: kill B}
- {at: 13303.336ms, do: load stop}
- wait 3374.399ms
