# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: mysql
seed: 5
script:
- {at: 52.539ms, do: write x 1}
- {at: 2726.382ms, do: load writes 2/s}
- {at: 6312.216ms, do: kill B}
- {at: 12645.558ms, do: load stop}
- wait 4905.082ms
