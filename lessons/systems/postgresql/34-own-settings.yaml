title: A promoted standby uses its own configuration
about: >-
  Only A lists a synchronous standby. After the failover, B says OK to a write that nobody else has.
system: postgresql
script:
  - set synchronous_standby_names "ANY 1 (b, c)" on A
  - write x 1
  - wait 500ms
  - kill A
  - promote B
  - write x 2 to B
  - wait until last_write.outcome == ok within 5s
  - read x by 2 from C
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
