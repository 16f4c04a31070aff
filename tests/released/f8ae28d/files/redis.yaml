# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: redis
seed: 5
script:
- {at: 85.027ms, do: write x 1}
- {at: 6191.015ms, do: load writes 2/s}
- {at: 9396.128ms, do: kill B}
- {at: 17266.587ms, do: load stop}
- wait 3848.772ms
