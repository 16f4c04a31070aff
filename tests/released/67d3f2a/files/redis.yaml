# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: redis
seed: 5
script:
- {at: 28.222ms, do: write x 1}
- {at: 3253.865ms, do: load writes 2/s}
- {at: 6993.256ms, do: kill B}
- {at: 13062.769ms, do: load stop}
- wait 3244.938ms
