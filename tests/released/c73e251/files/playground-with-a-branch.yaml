# Follow the Leader. The same run again, event for event:
# python -m server run THIS_FILE
title: A living cluster
about: 'Three nodes. Client 1 is yours and has stored x=1; client 2 writes and reads y all the time. Nothing is scripted after that: kill the leader and see what becomes of x.'
system: textbook
seed: 7
script:
- {at: 0ms, do: write x 1}
- {at: 0ms, do: load writes 0.5/s on y by 2}
- {at: 0ms, do: load reads 0.5/s on y by 2}
- {at: 90.353ms, do: write x 2}
- {at: 1.5s, do: partition A client 1 | B C client 2}
- {at: 1.5s, do: write z 9 to A}
- {at: 19742.931ms, do: heal}
- wait 10508.513ms
