title: Without eligible leader replicas, only the last leader will do
about: >-
  C has every committed record, but the controller doesn't know that. The partition stays offline.
system: kafka
settings:
  min.insync.replicas: 2
  eligible.leader.replicas.version: 0
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - kill B
  - wait until count(in_sync) == 2
  - write x 2
  - wait 1s
  - pause C
  - wait until count(in_sync) == 1
  - kill A
  - wait 4s
  - resume C
  - wait 3s
  - expect leader == none
