title: A replica with nothing to apply is still behind
about: >-
  The link to B is slow. B has applied everything in its relay log, which is when Seconds_Behind_Source shows 0.
  It's still two transactions behind.
system: mysql
script:
  - write x 1
  - wait 1s
  - latency A -> B 5s
  - write x 2
  - wait 1s
  - write x 3
  - wait 2s
  - expect node(B).applied == log(B).last and lag(B) == 2
  - read x from B
  - wait until last_read.ok
  - expect last_read.value == 1
