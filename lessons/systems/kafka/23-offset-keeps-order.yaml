title: A consumer that keeps its offset never goes back
about: >-
  The consumer has read x=1 from A. When it turns to B, it gets nothing older: it waits until B's high
  watermark has caught up.
system: kafka
script:
  - set session monotonic-reads
  - write x 1
  - wait 10ms
  - read x from A
  - wait 10ms
  - read x from B
  - wait 100ms
  - expect last_read.outcome == pending
  - wait 1s
  - expect last_read.value == 1
