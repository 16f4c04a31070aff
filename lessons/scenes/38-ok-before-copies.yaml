title: The leader loses power before its copies leave
about: >-
  A leader logs a write first, and sends the copies a moment later. A loses power in that moment.
  Replication is async, so A has already said OK to x=2. The new leader never receives that write, and carries on with x=3.
seed: 7
settings: { send-delay: 500ms, jitter: 0, discovery: connections }
# A comparison shows these captions, so they're true of every way to replicate.
script:
  - write x 1
  - "wait 5s # The client writes x=1. A logs it first, and sends the copies a moment later."
  - write x 2
  - "wait 780ms # Now for x=2, in slow motion. Watch which run says OK before its copies have left."
  - kill A
  - "wait until leader != none within 60s # A loses power, and the copies of x=2 never leave. B and C need a new leader."
  - wait 5s
  - write x 3
  - "wait until not last_write.pending within 20s # The client writes x=3. A is still dead, so which run can say OK?"
  - expect lost == 1 or setting(replication) != async
  - expect lost == 0 or setting(replication) == async
  - expect last_write.ok or setting(replication) == sync
