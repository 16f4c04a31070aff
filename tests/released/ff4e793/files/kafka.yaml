# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: kafka
seed: 5
script:
- {at: 113.77ms, do: write x 1}
- {at: 3526.656ms, do: load writes 2/s}
- {at: 7653.201ms, do: kill B}
- {at: 15000.544ms, do: load stop}
- wait 6966.693ms
