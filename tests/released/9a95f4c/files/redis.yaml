# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: redis
seed: 5
script:
- {at: 60.572ms, do: write x 1}
- {at: 5257.514ms, do: load writes 2/s}
- {at: 8842.096ms, do: kill B}
- {at: 14341.347ms, do: load stop}
- wait 7108.653ms
