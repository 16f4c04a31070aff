# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: redis
seed: 5
script:
- {at: 66.978ms, do: write x 1}
- {at: 2450.305ms, do: load writes 2/s}
- {at: 6661.874ms, do: kill B}
- {at: 12837.491ms, do: load stop}
- wait 3599.487ms
