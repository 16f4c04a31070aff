# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', shards: '3', replication-factor: '3'}
script:
- {at: 41.664ms, do: write x 1}
- {at: 4184.737ms, do: load writes 2/s}
- {at: 8459.063ms, do: kill B}
- {at: 14372.861ms, do: load stop}
- wait 7974.011ms
