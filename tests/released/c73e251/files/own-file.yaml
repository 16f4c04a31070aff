# Follow the Leader. The same run again, event for event:
# python -m server run THIS_FILE
title: A cut-off leader says OK – and the write is lost
system: textbook
seed: 4
script:
- {at: 0ms, do: write x 1}
- {at: 3s, do: partition A | B C}
- {at: 3s, do: write x 2 to A}
- {at: 15s, do: heal}
- wait 7994.966ms
