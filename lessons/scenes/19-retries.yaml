title: The slow moment is over, but the overload stays
about: >-
  A can handle 40 reads a second and gets 32. Then it's slow for five seconds. Reads take too long, so clients ask
  again, and again. Now A gets up to three times as many requests, and it's still busy with those whose clients
  have long given up. It recovers only once it refuses what it can't do in time.
seed: 1
settings: { capacity: 40/s, outstanding: none, client-latency: 100ms, operation-timeout: 1s, failover: manual }
script:
  - load reads 32/s by 2
  - wait 6s
  - expect node(A).busy < 0.95
  - set capacity 4/s on A
  - wait 5s
  - set capacity 40/s on A
  - wait 10s
  - expect node(A).busy > 0.95 and node(A).queue > 100
  - set queue 20
  - wait 30s
  - load reads 32/s by 2                         # measure anew
  - wait 5s
  - expect throughput(reads) > 25
