# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: redis
seed: 5
script:
- {at: 85.41ms, do: write x 1}
- {at: 3750.3ms, do: load writes 2/s}
- {at: 7.75s, do: kill B}
- {at: 12834.125ms, do: load stop}
- wait 6594.332ms
