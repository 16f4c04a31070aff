# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Lose a write
system: textbook
seed: 9
settings: {discovery: connections, send-delay: 3s, operation-timeout: 8s}
script:
- {at: 0ms, do: write x 1}
- {at: 8364.164ms, do: write x 2}
- {at: 10364.164ms, do: kill A}
- wait 18631.463ms
