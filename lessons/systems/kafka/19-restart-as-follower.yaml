title: A crashed leader comes back as a follower
about: >-
  A restarts at once, but it can't register until its old session has ended. By then, the controller has
  elected B.
system: kafka
settings:
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - kill A
  - restart A
  - wait until leader == B
  - wait until count(in_sync) == 3
  - wait 1s
  - expect leaders == 1
  - expect leader == B
