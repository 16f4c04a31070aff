# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
settings: {search-index: log}
script:
- {at: 14.916ms, do: write x 1}
- {at: 3828.592ms, do: load writes 2/s}
- {at: 6184.978ms, do: kill B}
- {at: 11170.341ms, do: load stop}
- wait 2277.812ms
