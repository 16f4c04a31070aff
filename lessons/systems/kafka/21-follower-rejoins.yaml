title: A follower rejoins the ISR once it has caught up
about: >-
  C fetches what it missed. Then A asks the controller to put it back in the ISR.
system: kafka
settings:
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - kill C
  - wait until count(in_sync) == 2
  - write x 2
  - wait 1s
  - restart C
  - wait until C in in_sync
  - wait 1s
  - expect store(C).x == 2
