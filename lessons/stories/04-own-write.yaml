title: Reading your own write
about: >-
  A client writes x=2, gets its OK and reads from B. **B can't show the write yet.**
  Then we try again, with a fix.
footnote: >-
  In PostgreSQL and MySQL, we made B take 500 ms to apply a row. Redis applies a write as it arrives, so there we slowed
  the link instead.
topic: reads
begins: 2s
ends: 4400ms
settings: { nodes: 2, clients: 1, jitter: 0 }
script:
  - { at: 1s, do: [write x 1] }
  - { at: 2100ms, do: [write x 2] }
  - { at: 2200ms, do: [read x from B], moment: Read from B }
  - { at: 3s, moment: The fix, turn: true }
  - { at: 3100ms, do: [write x 3] }
table: What the read returned
columns:
  - { title: Without the fix, shows: freshness, operation: 3 }
  - { title: With the fix, shows: freshness, operation: 5 }
  - { title: The cost, shows: cost, operation: 5 }
panels:
  - system: postgresql
    settings: { synchronous_standby_names: FIRST 1 (b) }
    script:
      - { at: 0s, do: [set apply 500ms on B] }
      - { at: 3s, do: [set synchronous_commit remote_apply] }
      - { at: 3700ms, do: [expect op(4).ok, read x from B] }
    notes:
      - says: B is a synchronous standby, so a commit waits for its disk.
      - when: op(3).ok and op(3).stale and node(B).flushed == 2
        says: B had the write on disk, but hadn't replayed it yet.
      - when: op(4).pending
        says: With remote_apply, a commit waits until B has replayed it.
      - when: op(5).ok and op(5).value == 3
        says: The commit took longer, and B was ready.
        moment: All are fresh
  - system: mysql
    settings: { rpl_semi_sync_source_enabled: ON }
    fix: SELECT WAIT_FOR_EXECUTED_GTID_SET(@gtid);
    script:
      - { at: 0s, do: [set apply 500ms on B] }
      - { at: 3s, do: [set session read-your-writes] }
      - { at: 3200ms, do: [read x from B] }
    notes:
      - says: B is a semi-sync replica, so a commit waits for its relay log.
      - when: op(3).ok and op(3).stale and log(B).last == 2
        says: The write was in B's relay log, but hadn't been applied yet.
      - when: op(4).pending
        says: Now the client takes its write's GTID to B, and waits until B has applied it.
  - system: kafka
    settings: { acks: all, replica.fetch.wait.max.ms: 500 }
    fix: Leave replica.selector.class unset
    script:
      - { at: 3200ms, do: [read x from leader] }
    notes:
      - says: This consumer is set up to fetch from follower B.
      - when: op(3).ok and op(3).stale and log(B).last == 2
        says: B hides x=2 until it hears that the record is committed, up to 500 ms later.
      - when: op(4).pending
        says: Now the consumer fetches from the leader, which is the first to know what's committed.
  - system: redis
    settings: { numreplicas: 0 }
    fix: WAIT 1 1000
    script:
      - { at: 0s, do: [latency A -> B 500ms] }
      - { at: 3s, do: [set numreplicas 1] }
      - { at: 3700ms, do: [expect op(4).result == 1, read x from B] }
    notes:
      - says: A answers from memory, and sends the write to replica B afterwards.
      - when: op(3).ok and op(3).stale and log(B).writes == 1
        says: The write was still on its way to B.
      - when: op(4).pending
        says: Now the client sends WAIT 1 after its write, which returns once B has processed it.
      - when: op(5).ok and op(5).value == 3
        says: WAIT counted B, the only replica. With two, you couldn't tell which one it counted.
