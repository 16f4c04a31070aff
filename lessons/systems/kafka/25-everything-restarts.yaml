title: After a total outage, the first broker back doesn't lead
about: >-
  B was out of sync when A died, so the controller waits for A.
system: kafka
settings:
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - kill C
  - wait until count(in_sync) == 2
  - kill B
  - wait until count(in_sync) == 1
  - wait 1s
  - write x 2
  - wait 1s
  - kill A
  - wait 4s
  - restart B
  - wait 2s
  - expect leader == none
  - restart A
  - wait until count(in_sync) == 2
  - wait 1s
  - expect leader == A
  - expect store(B).x == 2
