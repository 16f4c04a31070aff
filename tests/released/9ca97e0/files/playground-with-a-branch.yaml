# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Run with seed 1
system: textbook
seed: 1
settings: {healthy-reads: 'on', discovery: connections, staggered-timeouts: 'on', pre-vote: 'on', leader-wait: 60s, send-delay: 500ms}
script:
- {at: 0ms, do: write x 1}
- {at: 1324.643ms, do: write x 2}
- {at: 1.5s, do: partition A client 1 | B C client 2}
- {at: 1.5s, do: write z 9 to A}
- {at: 15156.806ms, do: heal}
- wait 11117.597ms
