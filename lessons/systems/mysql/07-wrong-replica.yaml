title: Promoting the wrong replica loses a semi-sync commit
about: >-
  Only B acknowledged the write, and you promote C. Compare the replicas' GTIDs first.
system: mysql
settings:
  rpl_semi_sync_source_enabled: ON
script:
  - cut A C
  - write x 1
  - wait until last_write.ok
  - wait 500ms
  - kill A
  - promote C
  - expect lost == 1 and store(B).x == 1 and store(C).x == none
