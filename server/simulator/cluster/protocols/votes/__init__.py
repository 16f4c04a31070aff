"""Raft: a leader, elected by votes, sends its log to the followers."""
