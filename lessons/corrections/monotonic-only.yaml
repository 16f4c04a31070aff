title: Monotonic reads, without your own write
about: >-
  The client always reads from slow C, so it never goes back in time. It still misses its own write.
settings: { session: monotonic-reads }
script:
  - latency A C 2s
  - write x 1
  - wait until last_write.ok
  - read x from C
  - wait until last_read.ok
  - wait 2s
  - read x from C
  - wait until last_read.ok
  - expect monotonic_reads and not read_your_writes
