title: Without new records, a stuck follower stays in the ISR
about: >-
  C can't fetch, but it has the whole log. It only drops out once A has something that C doesn't.
system: kafka
settings:
  replica.lag.time.max.ms: 2000
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - cut A C
  - wait 5s
  - expect C in in_sync
  - write x 2
  - wait 3s
  - expect count(in_sync) == 2
