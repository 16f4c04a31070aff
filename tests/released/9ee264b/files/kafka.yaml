# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: kafka
seed: 5
script:
- {at: 58.999ms, do: write x 1}
- {at: 5054.965ms, do: load writes 2/s}
- {at: 8s, do: kill B}
- {at: 12959.198ms, do: load stop}
- wait 3170.767ms
