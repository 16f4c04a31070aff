# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
settings: {search-index: log}
script:
- {at: 30.823ms, do: write x 1}
- {at: 3711.089ms, do: load writes 2/s}
- {at: 6898.412ms, do: kill B}
- {at: 12963.129ms, do: load stop}
- wait 2691.297ms
