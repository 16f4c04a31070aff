title: Your own writes, without monotonic reads
about: >-
  Client 2 sees its own write everywhere. But it sees client 1's write on B, and then misses it on slow C.
settings: { session: read-your-writes }
script:
  - write y 1 by 2
  - wait 2s
  - read y by 2 from C
  - wait until last_read.ok
  - latency A -> C 2500ms
  - write x 1
  - wait until store(B).x == 1
  - read x by 2 from B
  - wait until last_read.ok
  - read x by 2 from C
  - wait until last_read.ok
  - expect read_your_writes and not monotonic_reads
