# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
settings: {search-index: log}
script:
- {at: 41.163ms, do: write x 1}
- {at: 4675.991ms, do: load writes 2/s}
- {at: 9255.86ms, do: kill B}
- {at: 15163.148ms, do: load stop}
- wait 3660.631ms
