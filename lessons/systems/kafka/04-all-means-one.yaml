title: With an ISR of one, acks=all means one copy
about: >-
  The followers fall behind and leave the ISR, so A acknowledges x=3 alone. When A dies, an unclean election
  loses what only A had.
system: kafka
settings:
  unclean.leader.election.enable: true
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
  - write x 3
  - wait 500ms
  - expect last_write.outcome == ok
  - kill A
  - wait until leader == B
  - wait 2s
  - expect lost == 2
  - expect store(B).x == 1
