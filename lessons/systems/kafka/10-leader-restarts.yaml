title: A record that never got its OK survives a restart
about: >-
  A dies while x=2 waits for the followers. No other replica can lead, so A is elected again. The record is
  committed once B is back in sync.
system: kafka
settings:
  min.insync.replicas: 2
  request.timeout.ms: 2000
  eligible.leader.replicas.version: 0
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - kill B
  - kill C
  - write x 2
  - wait until count(in_sync) == 1
  - wait 1s
  - expect last_write.outcome == unknown
  - kill A
  - wait 4s
  - restart A
  - wait until leader == A
  - restart B
  - wait until high_watermark == 2
  - wait 1s
  - expect store(A).x == 2
