# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Lose a write
system: textbook
seed: 9
settings: {healthy-reads: 'on', discovery: connections, staggered-timeouts: 'on', pre-vote: 'on', leader-wait: 60s, send-delay: 500ms}
script:
- {at: 0ms, do: write x 1}
- {at: 7287.681ms, do: write x 2}
- {at: 9287.681ms, do: kill A}
- wait 16235.519ms
