# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: mysql
seed: 5
script:
- {at: 69.877ms, do: write x 1}
- {at: 3548.722ms, do: load writes 2/s}
- {at: 8127.798ms, do: kill B}
- {at: 14849.043ms, do: load stop}
- wait 3558.991ms
