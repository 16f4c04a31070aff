# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
script:
- {at: 31.044ms, do: write x 1}
- {at: 5155.145ms, do: load writes 2/s}
- {at: 9735.514ms, do: kill B}
- {at: 15000.318ms, do: load stop}
- wait 5249.04ms
