title: A primary that is cut off demotes itself before its key expires
about: >-
  There are never two primaries. But A accepts writes until its agent gives up on the store, and those writes
  are lost.
system: postgresql
settings:
  patroni: on
script:
  - partition A | B C
  - wait 15s
  - write x 1 to A
  - wait until last_write.outcome == ok within 5s
  - wait 6s
  - write x 2 to A
  - wait 500ms
  - expect last_write.outcome == failed
  - wait until leaders == 1 within 12s
  - expect always(leaders < 2) and lost == 1
