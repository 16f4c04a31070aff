title: An entry from an older term is committed too early
about: >-
  This is the situation from figure 8 of the Raft paper. A leads term 3, and its entry from term 1 is on
  three of five nodes. A counts it as committed, but it isn't safe yet: E has an entry from term 2, so it
  can still win and overwrite it. Cut links decide who gets which entry.
seed: 1
settings:
  nodes: 5
  replication: quorum
  commit-only-own-term: off
  batch: 1
  election-timeout-min: 60s                   # a node only stands for election if the script says so
  election-timeout-max: 60s
script:
  - set election-timeout-min 3s on E
  - set election-timeout-max 3s on E
  - wait 1500ms                               # after a heartbeat, E's new timeout applies
  - cut A -> C
  - cut A -> D
  - cut A -> E
  - write x 1                                 # only reaches B
  - wait until node(B).flushed_index == 1
  - kill A
  - wait until leader == E within 20s
  - cut E A
  - cut E B
  - cut E C
  - cut E D
  - write x 9 to E                            # entries from term 2 that only E has
  - wait until node(E).flushed_index == 2
  - kill E
  - heal
  - cut A -> D
  - set election-timeout-min 3s on A
  - set election-timeout-max 3s on A
  - restart A
  - wait until leader == A within 20s
  - wait until node(A).commit_index == 1 within 5s
  - cut A -> B                                # the empty entry of term 3 doesn't get out
  - cut A -> C
  - kill A
  - heal
  - restart E
  - wait until leader == E within 60s
  - wait until store(B).x == 9 within 20s
  - expect not committed_never_lost
