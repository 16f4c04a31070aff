# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 1
system: textbook
seed: 1
settings: {discovery: connections, leader-wait: 60s, send-delay: 500ms}
script:
- {at: 0ms, do: write x 1}
- {at: 1247.129ms, do: write x 2}
- {at: 1.5s, do: partition A client 1 | B C client 2}
- {at: 1.5s, do: write z 9 to A}
- {at: 20603.787ms, do: heal}
- wait 6659.736ms
