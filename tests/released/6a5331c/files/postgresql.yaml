# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
script:
- {at: 25.504ms, do: write x 1}
- {at: 3958.232ms, do: load writes 2/s}
- {at: 6771.995ms, do: kill B}
- {at: 12385.948ms, do: load stop}
- wait 2726.312ms
