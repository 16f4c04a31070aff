# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: mysql
seed: 5
script:
- {at: 92.265ms, do: write x 1}
- {at: 4443.965ms, do: load writes 2/s}
- {at: 8572.114ms, do: kill B}
- {at: 15743.783ms, do: load stop}
- wait 3891.376ms
