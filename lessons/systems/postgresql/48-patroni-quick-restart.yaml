title: A primary that restarts in time keeps its key
about: >-
  Nobody else can be promoted while the key lasts. A starts read-only, finds that the key is still its own,
  and is promoted onto a new timeline.
system: postgresql
settings:
  patroni: on
script:
  - write x 1
  - wait until last_write.outcome == ok within 5s
  - kill A
  - wait 5s
  - restart A
  - wait 6s
  - expect leader == A and term == 2 and log(B) == log(A)
