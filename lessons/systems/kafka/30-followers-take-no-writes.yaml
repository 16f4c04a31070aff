title: A follower takes no writes
about: >-
  B answers NOT_LEADER_OR_FOLLOWER and appends nothing. The producer has to send the record to the leader.
system: kafka
script:
  - write x 1 to B
  - wait 1s
  - expect last_write.outcome == failed
  - expect high_watermark == 0
  - write x 1
  - wait 1s
  - expect last_write.outcome == ok
