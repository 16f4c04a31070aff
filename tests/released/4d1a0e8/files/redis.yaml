# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: redis
seed: 5
script:
- {at: 18.556ms, do: write x 1}
- {at: 2682.18ms, do: load writes 2/s}
- {at: 4958.324ms, do: kill B}
- {at: 9504.359ms, do: load stop}
- wait 2504.44ms
