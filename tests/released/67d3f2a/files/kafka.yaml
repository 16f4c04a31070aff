# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: kafka
seed: 5
script:
- {at: 32.607ms, do: write x 1}
- {at: 4089.361ms, do: load writes 2/s}
- {at: 7116.29ms, do: kill B}
- {at: 13311.255ms, do: load stop}
- wait 4724.969ms
