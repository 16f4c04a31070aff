# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', replication: quorum}
script:
- {at: 61.395ms, do: write x 1}
- {at: 8s, do: load writes 2/s}
- {at: 11805.31ms, do: kill B}
- {at: 17081.574ms, do: load stop}
- wait 5163.423ms
