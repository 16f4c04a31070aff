title: If every eligible replica has crashed, the last leader is elected
about: >-
  B is eligible until it comes back from a crash. So is A. With nobody left, the controller falls back on the
  last known leader.
system: kafka
settings:
  min.insync.replicas: 2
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
  - kill A
  - wait 4s
  - restart B
  - wait 2s
  - expect leader == none
  - restart A
  - wait until count(in_sync) == 2
  - wait 1s
  - expect leader == A
