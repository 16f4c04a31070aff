# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
settings: {search-index: log}
script:
- {at: 48.173ms, do: write x 1}
- {at: 3564.527ms, do: load writes 2/s}
- {at: 6769.843ms, do: kill B}
- {at: 13482.962ms, do: load stop}
- wait 3475.064ms
