# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
script:
- {at: 72.856ms, do: write x 1}
- {at: 2753.014ms, do: load writes 2/s}
- {at: 5246.346ms, do: kill B}
- {at: 10549.269ms, do: load stop}
- wait 4077.619ms
