title: A long round trip limits throughput
about: >-
  A sends at most four entries before it waits for an answer. That's enough for four writes a second to nearby B.
  C's round trip takes 2 s, so it gets only two a second and falls ever further behind.
settings: { window: 4, jitter: 0 }
script:
  - latency A B 100ms
  - latency A C 1s
  - load writes 4/s
  - wait 6s
  - expect lag(B) <= 2 and lag(C) >= 8 and lag(C) <= 16
  - wait 6s
  - expect lag(B) <= 2 and lag(C) >= 20
  - load stop
