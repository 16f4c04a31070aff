# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
script:
- {at: 11.189ms, do: write x 1}
- {at: 2421.586ms, do: load writes 2/s}
- {at: 4878.37ms, do: kill B}
- {at: 10287.264ms, do: load stop}
- wait 3074.813ms
