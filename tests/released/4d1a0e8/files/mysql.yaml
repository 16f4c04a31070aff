# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: mysql
seed: 5
script:
- {at: 19.284ms, do: write x 1}
- {at: 2272.404ms, do: load writes 2/s}
- {at: 5119.275ms, do: kill B}
- {at: 10094.724ms, do: load stop}
- wait 2271.042ms
