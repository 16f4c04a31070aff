title: A follower has the record but doesn't show it yet
about: >-
  B learns the new high watermark only when its waiting fetch is answered. That takes up to
  replica.fetch.wait.max.ms: 500 ms by default, 3 s here.
system: kafka
settings:
  replica.fetch.wait.max.ms: 3000
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 500ms
  - expect last_write.outcome == ok
  - read x from B
  - wait 500ms
  - expect last_read.value == none
  - wait 3s
  - read x from B
  - wait 500ms
  - expect last_read.value == 1
