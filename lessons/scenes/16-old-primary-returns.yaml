title: An old primary comes back, and both accept orders
about: >-
  Here nodes don't vote: people decide who leads, as in PostgreSQL without any tools. A dies and B is promoted.
  Then A restarts, unaware of B, and accepts orders as before. When somebody finally makes it follow B,
  their logs don't match, and A has to throw its orders away.
seed: 7
settings: { protocol: primary, failover: manual }
script:
  - write order 1
  - wait 2s
  - kill A
  - promote B
  - rejoin C                                     # until then, C would wait for A
  - write order 2 by 2 to B
  - wait 2s
  - restart A
  - write order 3 to A
  - wait until last_write.outcome == ok
  - expect node(A).role == leader and node(B).role == leader
  - rejoin A
  - wait 3s
  - expect log(A) != log(B)                      # A can't copy B: it has an order that B doesn't have
  - rewind A
  - wait until log(A) == log(B) within 10s
  - expect lost == 1
