title: The old leader returns
about: >-
  A was cut off, said OK to y=1, and died. B leads now and has x=2.
  **Then A comes back.**
footnote: In production, make sure that an old primary can't take writes before you start it.
topic: return
begins: 15s
ends: 29s
settings: { nodes: 2, clients: 1, jitter: 0 }
script:
  - { at: 1s, do: [write x 1] }
  - { at: 2s, do: [cut A B, write y 1] }
  - { at: 2200ms, do: [kill A, heal] }
  - { at: 14s, do: [write x 2 to B] }
  - { at: 17s, do: [restart A], moment: A returns, turn: true }
table: What becomes of the extra write
columns:
  - { title: y=1 is now, shows: whereabouts, operation: 2 }
  - { title: Removed by, shows: remover, operation: 2 }
  - { title: The old leader, shows: standing }
panels:
  - system: postgresql
    settings: { synchronous_standby_names: "" }
    fix: pg_rewind --source-server=host=b -R -D $PGDATA
    script:
      - { at: 3s, do: [promote B] }
      - { at: 21s, do: [rejoin A] }
      - { at: 25s, do: [expect store(A).x == 1, rewind A] }
    notes:
      - says: y=1 is in A's WAL, and A is down.
      - when: leaders == 2
        says: A starts up as a primary again. Nothing tells it about B.
      - when: node(A).role == follower
        says: You made A a standby, but its WAL has forked from B's, so it can't follow B.
        moment: You point A at B
      - when: node(A).discarded > 0
        says: You ran pg_rewind, which takes A back to the fork. It keeps no copy.
        moment: pg_rewind
  - system: mysql
    settings: { rpl_semi_sync_source_enabled: OFF, read_only: OFF }
    script: &by-hand
      - { at: 3s, do: [promote B] }
      - { at: 21s, do: [rejoin A] }
    notes:
      - says: y=1 is in A's binary log, and A is down.
      - when: leaders == 2
        says: A starts up writable. Nothing tells it about B.
      - when: store(A).x == 2 and store(A).y == 1
        says: A follows B without an error, but keeps y=1 as an errant transaction.
  - system: mariadb
    settings: { rpl_semi_sync_master_enabled: OFF, read_only: OFF }
    script: *by-hand
    notes:
      - says: y=1 is in A's binary log, and A is down.
      - when: leaders == 2
        says: A starts up writable. Nothing tells it about B.
      - when: node(A).role == follower and store(A).x == 1
        says: B doesn't know A's last GTID, so it turns A away. You have to rebuild A.
  - system: kafka
    settings: { acks: 1 }
    notes:
      - says: y=1 is in A's log, where consumers never saw it.
      - when: node(A).discarded > 0 and always(leaders < 2)
        says: A starts as a follower, and the leader epoch shows it where to cut its log. It keeps no copy.
  - system: redis
    settings: { appendonly: "yes", down-after-milliseconds: 5000, repl-diskless-sync-delay: 0 }
    notes:
      - says: y=1 is in A's append-only file, and A is down.
      - when: leaders == 2
        says: A starts up as a master again. The Sentinels leave it alone for 10 seconds.
      - when: node(A).discarded > 0
        says: A Sentinel made A a replica, and a full resync replaced its data. It keeps no copy.
        moment: Sentinel demotes A
