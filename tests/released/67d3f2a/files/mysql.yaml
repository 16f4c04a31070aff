# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: mysql
seed: 5
script:
- {at: 43.373ms, do: write x 1}
- {at: 3166.855ms, do: load writes 2/s}
- {at: 6005.714ms, do: kill B}
- {at: 11774.329ms, do: load stop}
- wait 3979.407ms
