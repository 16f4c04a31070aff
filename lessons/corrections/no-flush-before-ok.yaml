title: The OK comes before any disk has the record
about: >-
  Here, the operating system takes 30 s to write its cache to disk. The producer gets its OK as soon as all three
  brokers have the record in memory.
system: kafka
settings: { flush: 30s }
script:
  - write x 1
  - wait until last_write.ok
  - expect log(B).last == 1 and log(C).last == 1
  - expect node(A).flushed == 0 and node(B).flushed == 0 and node(C).flushed == 0
