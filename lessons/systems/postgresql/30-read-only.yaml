title: A standby refuses writes
about: >-
  B answers that it cannot execute the statement in a read-only transaction. It doesn't forward the write or
  name the primary.
system: postgresql
script:
  - write x 1 to B
  - wait 500ms
  - expect last_write.outcome == failed
  - read x by 2 from A
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == none
