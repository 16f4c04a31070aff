# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: kafka
seed: 5
script:
- {at: 63.735ms, do: write x 1}
- {at: 2567.373ms, do: load writes 2/s}
- {at: 4895.354ms, do: kill B}
- {at: 9798.863ms, do: load stop}
- wait 3201.441ms
