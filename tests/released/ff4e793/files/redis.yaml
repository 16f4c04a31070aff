# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: redis
seed: 5
script:
- {at: 78.653ms, do: write x 1}
- {at: 4854.135ms, do: load writes 2/s}
- {at: 8981.244ms, do: kill B}
- {at: 15442.179ms, do: load stop}
- wait 5257.394ms
