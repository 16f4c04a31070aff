title: An eligible replica can lead although it left the ISR
about: >-
  When C left, the ISR fell below its minimum, so nothing was committed without C. The controller can safely
  elect it.
system: kafka
settings:
  min.insync.replicas: 2
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - kill B
  - wait until count(in_sync) == 2
  - write x 2
  - wait 1s
  - pause C
  - wait until count(in_sync) == 1
  - kill A
  - wait 4s
  - resume C
  - wait until leader == C
  - wait 1s
  - expect lost == 0
  - expect store(C).x == 2
