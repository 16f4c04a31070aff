# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
settings: {search-index: log}
script:
- {at: 41.121ms, do: write x 1}
- {at: 3518.913ms, do: load writes 2/s}
- {at: 7646.881ms, do: kill B}
- {at: 13064.81ms, do: load stop}
- wait 4323.361ms
