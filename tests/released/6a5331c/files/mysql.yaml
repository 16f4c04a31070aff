# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: mysql
seed: 5
script:
- {at: 36.823ms, do: write x 1}
- {at: 3090.31ms, do: load writes 2/s}
- {at: 6055.641ms, do: kill B}
- {at: 12779.027ms, do: load stop}
- wait 2979.336ms
