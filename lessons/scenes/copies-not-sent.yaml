title: The leader loses power before its copies leave
about: >-
  We added a wait of 3 s before A sends its copies, and it loses power while it still has those of x=2.
  Replication is async, so A has already said OK to x=2. The new leader never receives that write, and carries on with x=3.
seed: 7
settings: { send-delay: 3s, operation-timeout: 8s, discovery: connections }
# A comparison shows these captions, so they're true of every way to replicate.
script:
  - write x 1
  - "wait 6s # The client writes x=1. We added a wait of 3 s before A sends the copies."
  - wait 5s
  - "wait 4s # Now for x=2. Watch which run says OK before its copies have left."
  - write x 2
  - "wait 2500ms # Now for x=2. Watch which run says OK before its copies have left."
  - kill A
  - "wait until leader != none within 60s # A loses power, and the copies of x=2 never leave. B and C need a new leader."
  - wait 8s
  - write x 3
  - "wait until not last_write.pending within 20s # The client writes x=3. A is still dead, so which run can say OK?"
  - expect lost == 1 or setting(replication) != async
  - expect lost == 0 or setting(replication) == async
  - expect last_write.ok or setting(replication) == sync
