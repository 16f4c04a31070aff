title: An unclean election takes back what consumers have read
about: >-
  The operator brings an offline partition back by electing B. When A returns, it truncates a committed
  record.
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
  - read x
  - wait 500ms
  - expect last_read.value == 2
  - kill A
  - heal
  - wait 5s
  - promote B
  - wait until leader == B
  - restart A
  - wait until count(in_sync) == 3
  - wait 1s
  - expect lost == 1
  - expect store(A).x == 1
