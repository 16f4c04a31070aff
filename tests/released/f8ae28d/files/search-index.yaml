# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
settings: {search-index: log}
script:
- {at: 58.848ms, do: write x 1}
- {at: 4372.612ms, do: load writes 2/s}
- {at: 7958.507ms, do: kill B}
- {at: 13s, do: load stop}
- wait 4579.132ms
