# Short ways through the lessons. The list of lessons offers them, and adds up their minutes.

quick:
  title: 15 minutes
  about: Why we keep copies, why one of them leads, and how to lose nothing when that one dies.
  lessons: [one-writer, failover]
pattern:
  title: One hour
  about: One leader, sync and async, lag, failover, scaling reads, and shards.
  lessons: [one-writer, what-ok-promises, lag, failover, scaling-reads, sharding]
# Links and browsers know this path as `hour`.
hour:
  title: Failures
  about: The meaning of an OK, failover, elections and split brain.
  lessons: [one-writer, what-ok-promises, dead-or-quiet, failover, who-wins, split-brain]
