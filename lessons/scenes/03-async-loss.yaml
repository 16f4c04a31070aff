title: The write that was acknowledged and then vanished
about: >-
  Replication is async. The leader stores x=3 and says OK. It loses its power and its links while the copies
  are on their way. The new leader never got x=3, so one acknowledged write is lost.
seed: 11
settings: { replication: async }
script:
  - write x 1
  - wait 1s
  - write x 2
  - wait until node(B).last_index == 2 and node(C).last_index == 2
  - wait 1s
  - latency A -> B 6s
  - latency A -> C 6s
  - write x 3
  - wait until last_write.outcome == ok
  - cut A B                                  # whatever is still on the links never arrives
  - cut A C
  - kill A
  - expect acknowledged == 3
  - wait until leader != none within 30s
  - expect lost == 1
  - expect node(leader).term >= 2
  - read x
  - wait until last_read.outcome == ok within 20s
  - expect last_read.value == 2
  - expect not linearizable
