title: Without an unclean election, the partition waits
about: >-
  A is the only replica in sync when it dies. B and C are running, but the partition stays offline until A is
  back. Nothing is lost.
system: kafka
settings:
  replica.lag.time.max.ms: 2000
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - cut A B
  - cut A C
  - write x 2
  - wait until count(in_sync) == 1
  - wait 1s
  - expect last_write.outcome == ok
  - kill A
  - heal
  - wait 5s
  - expect leader == none
  - restart A
  - wait until count(in_sync) == 3
  - wait 2s
  - expect leader == A
  - expect lost == 0
  - expect store(B).x == 2
