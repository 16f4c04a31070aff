# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: textbook
seed: 5
settings: {nodes: '5', replication: quorum}
script:
- {at: 24.543ms, do: write x 1}
- {at: 3148.597ms, do: load writes 2/s}
- {at: 6115.411ms, do: kill B}
- {at: 11578.017ms, do: load stop}
- wait 3596.305ms
