# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', shards: '3', replication-factor: '3'}
script:
- {at: 28.707ms, do: write x 1}
- {at: 4035.953ms, do: load writes 2/s}
- {at: 8261.029ms, do: kill B}
- {at: 13321.044ms, do: load stop}
- wait 3977.91ms
