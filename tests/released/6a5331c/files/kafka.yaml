# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: kafka
seed: 5
script:
- {at: 33.753ms, do: write x 1}
- {at: 3262.732ms, do: load writes 2/s}
- {at: 6178.449ms, do: kill B}
- {at: 12637.019ms, do: load stop}
- wait 2363.379ms
