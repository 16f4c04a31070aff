title: The same two seconds hold different numbers of writes
about: >-
  The followers are 2 s behind throughout. At one write a second, about two writes are at risk. At four a second,
  about eight are.
settings: { jitter: 0, failover: manual }
script:
  - latency all 2s
  - load writes 1/s
  - wait 5s
  - expect lag(B) >= 1 and lag(B) <= 3
  - load writes 4/s
  - wait 4s
  - expect lag(B) >= 6 and lag(B) <= 10
  - load stop
