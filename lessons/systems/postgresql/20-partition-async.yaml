title: A primary that is cut off keeps saying OK
about: >-
  You promote B while clients can still reach A. Both accept writes, and A's will never reach B.
system: postgresql
settings:
  wal_retrieve_retry_interval: 200ms
script:
  - partition A | B C
  - promote B
  - rejoin C
  - write x 1 to A
  - wait until last_write.outcome == ok within 5s
  - write y 1 to B
  - wait until last_write.outcome == ok within 5s
  - wait 500ms
  - expect leaders == 2 and lost == 1
