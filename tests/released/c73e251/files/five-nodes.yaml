# Follow the Leader. The same run again, event for event:
# python -m server run THIS_FILE
title: A run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', replication: quorum}
script:
- {at: 52.033ms, do: write x 1}
- {at: 7671.365ms, do: load writes 2/s}
- {at: 14908.966ms, do: kill B}
- {at: 25431.627ms, do: load stop}
- wait 10356.269ms
