# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: kafka
seed: 5
script:
- {at: 70.646ms, do: write x 1}
- {at: 3174.88ms, do: load writes 2/s}
- {at: 6759.148ms, do: kill B}
- {at: 15000.329ms, do: load stop}
- wait 5549.782ms
