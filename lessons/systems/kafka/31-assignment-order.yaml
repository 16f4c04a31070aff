title: The controller doesn't look for the longest log
about: >-
  Only C has fetched x=2, but B comes first in the assignment and is still in the ISR. B is elected, and C
  truncates the record.
system: kafka
settings:
  acks: 1
  broker.session.timeout.ms: 3000
  broker.heartbeat.interval.ms: 500
script:
  - write x 1
  - wait 1s
  - cut A B
  - write x 2
  - wait 500ms
  - kill A
  - wait until leader == B
  - wait 2s
  - expect lost == 1
  - expect store(C).x == 1
