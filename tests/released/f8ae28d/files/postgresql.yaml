# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
script:
- {at: 27.271ms, do: write x 1}
- {at: 4333.086ms, do: load writes 2/s}
- {at: 7567.506ms, do: kill B}
- {at: 14250.732ms, do: load stop}
- wait 6462.311ms
