title: Each copy you wait for costs time
about: >-
  Nothing fails here. C is simply far away. The same write takes longer when it waits for B, and much longer when
  it also waits for C.
settings: { jitter: 0 }
script:
  - latency A C 1s
  - write x 1 as async
  - wait until last_write.ok
  - read x from C
  - wait until last_read.ok
  - expect last_read.stale
  - write x 2 as quorum
  - wait until last_write.ok
  - write x 3 as sync
  - wait until last_write.ok
  - expect op(3).latency > op(1).latency + 500ms
  - expect op(4).latency > op(3).latency + 1s
  - read x from C
  - wait until last_read.ok
  - expect not last_read.stale
