# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: mysql
seed: 5
script:
- {at: 59.414ms, do: write x 1}
- {at: 2709.148ms, do: load writes 2/s}
- {at: 5914.766ms, do: kill B}
- {at: 13883.398ms, do: load stop}
- wait 4048.905ms
