"""Automatic failover without votes, as in Patroni: an agent beside each node, and a leader key in a store."""
