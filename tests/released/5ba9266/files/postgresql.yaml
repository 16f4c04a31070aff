# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
script:
- {at: 43.016ms, do: write x 1}
- {at: 4415.674ms, do: load writes 2/s}
- {at: 8995.25ms, do: kill B}
- {at: 15881.353ms, do: load stop}
- wait 4724.049ms
