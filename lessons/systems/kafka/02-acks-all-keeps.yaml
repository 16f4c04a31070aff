title: With acks=all, the next leader has the record
about: >-
  Every replica in the ISR has x=1 before A says OK. The controller elects one of them.
system: kafka
settings:
  min.insync.replicas: 2
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait until last_write.outcome == ok
  - kill A
  - wait until leader == B
  - wait 2s
  - read x
  - wait 500ms
  - expect last_read.value == 1
  - expect lost == 0
