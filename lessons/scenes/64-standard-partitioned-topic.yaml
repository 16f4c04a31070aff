title: A partitioned topic
about: >-
  Each partition is a log with a leader of its own, so the brokers share the writes. When a broker dies, only the
  partitions that it led need a new leader.
figure:
  source: DDIA, chapter 6 (1st edition) or 7 (2nd)
  also: Kafka shards sharding brokers keys
  offers: { shards: [2, 3, 6] }  # With only one partition, B would be a follower.
system: kafka
settings: { shards: 3, clients: 1, jitter: 0 }
script:
  - wait 1s
  - stop: This Kafka topic has three partitions. Each broker leads one, and copies the other two.
  - write x 1
  - wait until last_write.ok
  - wait 1s
  - stop: A record's key chooses its partition. That partition's leader takes it, and the others fetch a copy.
  - write y 1
  - wait until last_write.ok
  - write z 1
  - wait until last_write.ok
  - wait 1s
  - expect shard(x) != shard(y) and shard(y) != shard(z) and shard(x) != shard(z)
  - stop: Other keys go to other partitions, so all three brokers take writes.
  - ask
  - kill B
  - wait 1s
  - expect leaderless == 1
  - stop: B dies. Its own partition has no leader, and the other two lose a follower.
  - wait until leaderless == 0 within 30s
  - wait 1s
  - expect lost == 0
  - stop: The controller gives that partition to a broker that has a copy.
predict:
  premise: "Each row is a partition, and a crown marks its leader."
  ask: "B dies. How many partitions get a new leader?"
  measure: { probe: "node(A).leads + node(C).leads - 2", means: "Only {x} partition changed its leader, and no record is lost." }
  options:
    - { id: a, text: "None", match: "x == 0", why: "The partition that B led needed one." }
    - { id: right, text: "One", match: "x == 1", why: "B only followed in the other two." }
    - { id: c, text: "All three", match: "x == 3", why: "A partition keeps its leader when a follower dies." }
