# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: redis
seed: 5
script:
- {at: 51.53ms, do: write x 1}
- {at: 3726.192ms, do: load writes 2/s}
- {at: 7291.962ms, do: kill B}
- {at: 12706.331ms, do: load stop}
- wait 3905.029ms
