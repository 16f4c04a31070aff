# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
settings: {search-index: log}
script:
- {at: 0.621ms, do: write x 1}
- {at: 6448.24ms, do: load writes 2/s}
- {at: 9s, do: kill B}
- {at: 14243.678ms, do: load stop}
- wait 6064.762ms
