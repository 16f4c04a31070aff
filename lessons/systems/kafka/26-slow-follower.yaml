title: A stuck follower stalls acks=all for longer than a dead one
about: >-
  C still sends heartbeats, so the controller doesn't fence it. A has it removed from the ISR after
  replica.lag.time.max.ms, or up to half as long again.
system: kafka
settings:
  replica.lag.time.max.ms: 6000
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - cut A C
  - write x 2
  - wait 4s
  - expect last_write.outcome == pending
  - wait 6s
  - expect last_write.outcome == ok
  - expect count(in_sync) == 2
