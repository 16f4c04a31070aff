# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', shards: '3', replication-factor: '3'}
script:
- {at: 53.913ms, do: write x 1}
- {at: 3241.171ms, do: load writes 2/s}
- {at: 6178.845ms, do: kill B}
- {at: 11550.657ms, do: load stop}
- wait 4618.56ms
