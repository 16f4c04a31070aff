"""Followers fetch from their leader, and a controller decides who leads, as in Kafka with KRaft.

Comments cite the classes and proposals (KIPs) of Apache Kafka 4. Its words map to ours like this:

- A partition is a shard, and a leader epoch is a term.
- A record's offset is its index minus 1. So a log end offset is the last index, and a high watermark is the
  commit index.
- The in-sync replicas (ISR) are `in_sync`, and the eligible leader replicas (ELR) are `eligible`.
"""
