title: The old leader returns and drops its extra entries
about: >-
  A was cut off, added two entries, and died. B and C carried on in term 2. When A returns,
  it sees the newer term, becomes a follower, and drops the two entries, which no majority ever had.
seed: 6
settings: { replication: quorum }
script:
  - write x 1
  - wait until node(B).last_index == 1 and node(C).last_index == 1
  - wait 2s
  - cut A B
  - cut A C
  - write x 2
  - write y 2
  - wait until node(A).flushed_index == 3
  - kill A
  - heal
  - wait until leaders == 1 within 20s
  - write x 9 to leader
  - wait until last_write.outcome == ok within 20s
  - restart A
  - wait until log(A) == log(leader) and store(A).x == 9 within 20s
  - expect node(A).role == follower
  - expect count(writes.where(lost)) == 0
  - expect op(2).outcome != ok and op(3).outcome != ok
  - expect lost == 0
