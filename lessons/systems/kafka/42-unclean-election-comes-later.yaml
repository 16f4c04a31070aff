title: Allowing unclean elections doesn't start one at once
about: >-
  The partition is already offline when the setting changes. The controller only checks every 5 minutes, so
  the operator asks for the election.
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
  - kill A
  - wait 5s
  - set unclean.leader.election.enable true
  - wait 3s
  - expect leader == none
  - promote B
  - wait until count(in_sync) == 2
  - wait 1s
  - expect lost == 1
