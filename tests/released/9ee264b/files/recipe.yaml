# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Lose a write
system: textbook
seed: 9
settings: {discovery: connections, leader-wait: 60s, send-delay: 500ms}
script:
- {at: 0ms, do: write x 1}
- {at: 5575.64ms, do: write x 2}
- {at: 7575.64ms, do: kill A}
- wait 12441.391ms
