# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 5
system: mysql
seed: 5
script:
- {at: 149.139ms, do: write x 1}
- {at: 3857.035ms, do: load writes 2/s}
- {at: 6845.622ms, do: kill B}
- {at: 11178.735ms, do: load stop}
- wait 6472.124ms
