title: The leader dies, default settings
about: >-
  **A is cut off, stores x=2, and dies.** PostgreSQL, MySQL and Redis have told the client OK by the time A dies.
  Kafka and etcd haven't.
footnote: >-
  etcd needs three nodes to fail over. We gave Kafka's topic two replicas, its producer a shorter timeout,
  and the Sentinels 5 s instead of 30.
ends: 18s
settings: { nodes: 2, clients: 1, jitter: 0 }
script:
  - { at: 1s, do: [write x 1] }
  - { at: 3s, do: [cut A B, write x 2] }
  - { at: 3200ms, do: [kill A], moment: A dies, turn: true }
  - { at: 16s, do: [read x from leader], moment: Read x }
table: If A is lost for good
columns:
  - { title: x=1, operation: 1 }
  - { title: x=2, operation: 2 }
  - { title: Failover by, shows: chooser }
panels:
  - system: postgresql
    settings: { synchronous_standby_names: "", synchronous_commit: on }
    script:
      - { at: 9s, do: [promote B] }
    notes:
      - says: With no standby listed, A answers as soon as its own disk has the commit.
      - when: op(2).ok and leader == none
        says: Now there's no primary. PostgreSQL doesn't promote anyone by itself.
      - when: op(2).lost
        says: You promoted B, which never got x=2. The write is gone.
        moment: You promote B
  - system: mysql
    settings: { rpl_semi_sync_source_enabled: OFF }
    script:
      - { at: 9s, do: [promote B] }
    notes:
      - says: Semi-sync is off, so A answers right after its own commit.
      - when: op(2).ok and leader == none
        says: Now there's no source. MySQL doesn't promote anyone by itself.
      - when: op(2).lost
        says: You promoted B, which never got x=2. The write is gone.
  - system: redis
    settings: { down-after-milliseconds: 5000 }
    notes:
      - says: A answers from memory, before any replica has the write.
      - when: op(2).ok and leader == none
        says: Now there's no master. The Sentinels wait, and then they vote.
      - when: op(2).lost and leader == B
        says: A Sentinel promoted B, which never got x=2. The write is gone.
        moment: Sentinel promotes B
  - system: kafka
    settings: { acks: all, request.timeout.ms: 10000, retries: 1 }
    notes:
      - says: With acks=all, A waits for every replica that's in sync.
      - when: op(2).pending and not node(A).up
        says: B hadn't fetched x=2, so A hadn't answered.
      - when: op(2).ok and op(2).node == B
        says: The producer retried by itself, and reached the new leader.
        moment: Kafka retries
  - system: raft
    settings: { nodes: 3, election-timeout: 1000 }
    script:
      - { at: 3s, do: [cut A C] }
    notes:
      - says: A answers once two of the three members have the write.
      - when: not op(2).ok and not node(A).up
        says: No majority had x=2, so A hadn't said OK.
      - when: op(2).unknown and lost == 0 and leader != none
        says: The write is gone, but it never got an OK.
