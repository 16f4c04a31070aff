# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
script:
- {at: 39.936ms, do: write x 1}
- {at: 2493.42ms, do: load writes 2/s}
- {at: 8288.936ms, do: kill B}
- {at: 13793.555ms, do: load stop}
- wait 5277.461ms
