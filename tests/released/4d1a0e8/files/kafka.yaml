# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: kafka
seed: 5
script:
- {at: 33.681ms, do: write x 1}
- {at: 2386.501ms, do: load writes 2/s}
- {at: 4638.116ms, do: kill B}
- {at: 9915.985ms, do: load stop}
- wait 2167.959ms
