# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
settings: {search-index: log}
script:
- {at: 69.538ms, do: write x 1}
- {at: 5568.094ms, do: load writes 2/s}
- {at: 8772.621ms, do: kill B}
- {at: 13363.204ms, do: load stop}
- wait 4750.355ms
