# Short ways through the lessons. The list of lessons offers them, and adds up their minutes.

quick:
  title: 15 minutes
  about: One shop, from one node to shards.
  lessons: [whole-pattern]
  then: pattern
pattern:
  title: One hour
  about: The whole pattern, then your own writes, timeouts, whom to promote, split brain and real systems.
  lessons: [whole-pattern, my-own-write, dead-or-quiet, failover, split-brain, real-systems]
  then: interview
# Links and browsers know this path as `hour`.
hour:
  title: Failures
  about: The meaning of an OK, failover, elections and split brain.
  lessons: [one-writer, what-ok-promises, dead-or-quiet, failover, who-wins, elections, split-brain]
