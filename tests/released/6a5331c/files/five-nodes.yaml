# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', replication: quorum}
script:
- {at: 18.092ms, do: write x 1}
- {at: 2347.707ms, do: load writes 2/s}
- {at: 5195.88ms, do: kill B}
- {at: 10367.689ms, do: load stop}
- wait 2738.375ms
