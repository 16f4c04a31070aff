title: A slow standby delays commits under FIRST, but not under ANY
about: >-
  A round trip to B takes 4 seconds. FIRST 1 waits for it although C is fast. ANY 1 takes whichever answers
  first.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b, c)
script:
  - latency A B 2s
  - write x 1
  - wait 1s
  - expect last_write.outcome == pending
  - wait until last_write.outcome == ok within 5s
  - set synchronous_standby_names "ANY 1 (b, c)"
  - write x 2
  - wait 500ms
  - expect last_write.outcome == ok
  - wait 2s
