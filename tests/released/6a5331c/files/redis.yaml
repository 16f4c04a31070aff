# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: redis
seed: 5
script:
- {at: 38.701ms, do: write x 1}
- {at: 3934.372ms, do: load writes 2/s}
- {at: 6955.093ms, do: kill B}
- {at: 14420.463ms, do: load stop}
- wait 2739.038ms
