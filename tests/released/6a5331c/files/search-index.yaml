# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: postgresql
seed: 5
settings: {search-index: log}
script:
- {at: 23.892ms, do: write x 1}
- {at: 4220.664ms, do: load writes 2/s}
- {at: 7571.823ms, do: kill B}
- {at: 13632.868ms, do: load stop}
- wait 3301.931ms
