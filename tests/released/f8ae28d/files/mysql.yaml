# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: mysql
seed: 5
script:
- {at: 36.268ms, do: write x 1}
- {at: 3053.606ms, do: load writes 2/s}
- {at: 6563.552ms, do: kill B}
- {at: 12599.832ms, do: load stop}
- wait 3046.357ms
