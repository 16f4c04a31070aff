title: The old leader truncates by leader epoch
about: >-
  A and B have different records at offset 1. B tells A where the old epoch ends, and A drops y=1 without
  saving it anywhere.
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
  - write y 1
  - wait 500ms
  - kill A
  - heal
  - wait until leader == B
  - write z 1
  - wait 1s
  - restart A
  - wait until A in in_sync
  - wait 1s
  - expect store(A).y == none
  - expect store(A).z == 1
  - expect lost == 1
