# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: A cut-off leader – and a write to it
system: textbook
seed: 4
script:
- {at: 0ms, do: write x 1}
- {at: 3s, do: partition A | B C}
- {at: 3s, do: write x 2 to A}
- {at: 15s, do: heal}
- wait 7152.638ms
