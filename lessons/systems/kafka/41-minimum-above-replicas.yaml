title: min.insync.replicas is capped at the number of replicas
about: >-
  The topic asks for four replicas in sync and has only three. Writes succeed as long as all three are.
system: kafka
settings:
  min.insync.replicas: 4
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - expect last_write.outcome == ok
