# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: kafka
seed: 5
script:
- {at: 110.898ms, do: write x 1}
- {at: 5512.085ms, do: load writes 2/s}
- {at: 9638.906ms, do: kill B}
- {at: 17000.343ms, do: load stop}
- wait 6999.657ms
