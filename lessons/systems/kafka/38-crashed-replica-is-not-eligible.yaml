title: Eligible leader replicas survive that power cut
about: >-
  A comes back without its page cache. The controller knows that it crashed, and waits for B.
system: kafka
settings:
  min.insync.replicas: 2
  flush: 30s
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - pause C
  - wait until count(in_sync) == 2
  - pause B
  - wait until count(in_sync) == 1
  - kill A
  - restart A
  - wait 5s
  - resume B
  - resume C
  - wait until count(in_sync) == 3
  - wait 2s
  - expect leader == B
  - expect lost == 0
  - expect store(A).x == 1
