# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', replication: quorum}
script:
- {at: 49.716ms, do: write x 1}
- {at: 2442.883ms, do: load writes 2/s}
- {at: 6026.833ms, do: kill B}
- {at: 11058.382ms, do: load stop}
- wait 6418.653ms
