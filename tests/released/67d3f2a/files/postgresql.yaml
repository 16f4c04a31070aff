# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
script:
- {at: 30.416ms, do: write x 1}
- {at: 6174.576ms, do: load writes 2/s}
- {at: 11893.084ms, do: kill B}
- {at: 18715.142ms, do: load stop}
- wait 3097.868ms
