# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
script:
- {at: 109.339ms, do: write x 1}
- {at: 4942.359ms, do: load writes 2/s}
- {at: 8526.309ms, do: kill B}
- {at: 14026.393ms, do: load stop}
- wait 3374.534ms
