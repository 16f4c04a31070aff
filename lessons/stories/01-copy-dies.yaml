title: The only synchronous copy dies
about: >-
  A and B both hold the data, and clients get an OK only when both have the write. **After 3 seconds, B dies.**
  One system waits, one falls back, and two refuse.
footnote: >-
  Kafka only lets a crashed B take over if you accept that it may be missing records. Redis has no synchronous copy,
  so its clients send WAIT. Clients don't retry here.
ends: 20s
settings: { nodes: 2, jitter: 0 }
script:
  - { at: 1s, do: [write x 1] }
  - { at: 3s, do: [kill B], moment: B dies, turn: true }
  - { at: 4s, do: [write x 2] }
  - { at: 16s, do: [write y 1 by 2], moment: Next write }
table: What's left on B's disk if A is lost now
columns:
  - { title: x=1, operation: 1 }
  - { title: x=2, operation: 2 }
  - { title: y=1, operation: 3 }
panels:
  - system: postgresql
    settings: { synchronous_standby_names: FIRST 1 (b), synchronous_commit: on }
    notes:
      - says: A commit waits until standby B has it on disk.
      - when: node(A).flushed == 2 and op(2).pending
        says: x=2 is on A's disk, but the commit waits for B, however long that takes.
      - when: node(A).flushed == 3 and op(2).pending and op(3).pending
        says: Both commits hang until B is back or you change the list of standbys.
  - system: mysql
    settings: { rpl_semi_sync_source_enabled: ON, rpl_semi_sync_source_timeout: 10000 }
    notes:
      - says: A commit waits until replica B has it in its relay log.
      - when: node(A).flushed == 2 and op(2).pending
        says: A waits for B's acknowledgement, but for 10 seconds at most.
      - when: op(2).ok and op(2).latency >= 10s
        says: Replication is now asynchronous, and no error tells the client.
        moment: MySQL falls back
      - when: op(3).ok and op(3).latency < 10ms and lag(B) == 2
        says: This OK came at once. Neither client knows that only A has its write.
  - system: kafka
    settings: { min.insync.replicas: 2, acks: all }
    notes:
      - says: A record is acknowledged once every in-sync replica has it.
      - when: log(A).last == 2 and B in in_sync
        says: B still counts as in sync. The controller drops it after 9 seconds of silence.
      - when: count(in_sync) == 1 and op(2).pending
        says: B is out of the in-sync set. One replica is too few, so x=2 keeps waiting.
        moment: Kafka drops B
      - when: op(3).failed and op(2).pending and log(A).last == 2
        says: With too few replicas in sync, A doesn't even store y=1, and x=2 waits until it times out.
  - system: redis
    settings: { min-replicas-to-write: 1, numreplicas: 1, appendonly: "yes" }
    notes:
      - says: After each write, the client sends WAIT 1, which returns once replica B has it.
      - when: not node(B).up
        says: B's connection has closed, so A knows at once that it has no good replica.
      - when: op(2).failed and log(A).writes == 1
        says: A refuses with NOREPLICAS. Had B only fallen silent, A would take writes for 10 seconds more.
