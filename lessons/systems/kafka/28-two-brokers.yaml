title: Two replicas are enough for a failover
about: >-
  Brokers don't vote, so they need no majority. With the default timeouts, the controller elects B after 7 to
  9 s.
system: kafka
settings:
  nodes: 2
script:
  - write x 1
  - wait 1s
  - kill A
  - wait 7s
  - expect leader == none
  - wait 2s
  - expect leader == B
  - write x 2
  - wait 500ms
  - expect last_write.outcome == ok
