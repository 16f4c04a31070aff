title: An acknowledged write survives its leader
about: >-
  A dies right after its OK. A majority had the write, so every possible leader has it.
system: raft
settings:
  operation-timeout: 60s
script:
  - write x 1
  - wait until op(1).ok
  - kill A
  - wait until leader != none
  - wait 500ms
  - expect lost == 0 and store(leader).x == 1
