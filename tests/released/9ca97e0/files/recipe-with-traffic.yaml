# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Sync or async?
system: textbook
seed: 1
settings: {healthy-reads: 'on', discovery: connections, staggered-timeouts: 'on', pre-vote: 'on', leader-wait: 60s, send-delay: 500ms}
script:
- {at: 0ms, do: set capacity 20/s}
- {at: 0ms, do: set queue 8}
- {at: 0ms, do: set fair-queue on}
- {at: 0ms, do: set backup-lag 40}
- {at: 0ms, do: set latency 50ms}
- {at: 0ms, do: set client-latency 1ms}
- {at: 0ms, do: set flush 0ms}
- {at: 0ms, do: set apply 0ms}
- {at: 0ms, do: set send-delay 300ms}
- {at: 0ms, do: set reads round-robin}
- {at: 0ms, do: set outstanding none}
- {at: 0ms, do: set keys 10}
- {at: 0ms, do: set arrivals regular}
- {at: 0ms, do: load writes 6/s by 2}
- {at: 0ms, do: load reads 18/s by 2}
- {at: 556.64ms, do: write x 2}
- {at: 2556.64ms, do: kill A}
- wait 12594.258ms
