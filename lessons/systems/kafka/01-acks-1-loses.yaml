title: With acks=1, an acknowledged record can be lost
about: >-
  A says OK before any follower has fetched x=2, and then it dies. B is still in the ISR, so even a clean
  election loses the record.
system: kafka
settings:
  acks: 1
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - cut A B
  - cut A C
  - write x 2
  - wait 500ms
  - expect last_write.outcome == ok
  - kill A
  - wait until leader == B
  - wait 1s
  - expect lost == 1
  - expect store(B).x == 1
