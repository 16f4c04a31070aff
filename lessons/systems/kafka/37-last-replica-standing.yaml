title: A power cut on the last replica in sync loses committed records
about: >-
  Kafka doesn't flush before it says OK. A loses its page cache and is elected again, so the followers
  truncate their good copies.
system: kafka
settings:
  min.insync.replicas: 2
  eligible.leader.replicas.version: 0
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
  - expect leader == A
  - expect lost == 1
  - expect store(B).x == none
