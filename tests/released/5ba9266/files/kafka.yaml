# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: kafka
seed: 5
script:
- {at: 51.958ms, do: write x 1}
- {at: 3654.673ms, do: load writes 2/s}
- {at: 9232.492ms, do: kill B}
- {at: 15675.415ms, do: load stop}
- wait 3180.558ms
