# Common misconceptions. Wrong answers and nudges name the one behind them with `mis`.
# `lesson` and `step` say where a run shows that it's wrong.
M-ANY-NODE-WRITES:
  belief: I can write to any copy.
  tempting: The copies look the same, and a load balancer does send web requests to any server.
  lesson: one-writer
  step: bet
M-REPL-INSTANT:
  belief: All copies change at the same moment.
  tempting: On a quiet system, the delay is too short to notice.
  lesson: lag
  step: instant
M-REPLICA-IS-BACKUP:
  belief: A replica protects me from my own mistakes.
  tempting: It's a second copy on another machine, and so is a backup.
  lesson: replica-or-backup
  step: bet
M-ORDER-FREE:
  belief: It doesn't matter what order changes are copied in.
  tempting: They all arrive in the end, and if they change different keys, the order makes no difference.
  lesson: the-log
  step: order
M-OK-IS-FOREVER:
  belief: OK means that the write is on every copy, for good.
  tempting: The database said so, and it usually turns out to be true.
  lesson: lost-after-ok
  step: bet
M-QUORUM-AVERAGE:
  belief: Waiting for a majority takes as long as the average replica.
  tempting: A majority sounds like the middle of a group.
  lesson: what-ok-promises
  step: race
M-SLOWEST-DECIDES:
  belief: One slow replica always slows everything down.
  tempting: "Sometimes it does: in a chain of replicas, or if OK has to wait for every one of them."
  lesson: what-ok-promises
  step: race
M-LAG-IS-NETWORK:
  belief: If a copy is behind, it's because of the network.
  tempting: The network is what connects it to the leader.
  lesson: lag
  step: bet
M-EVENTUAL-FORWARD:
  belief: An eventually consistent system never goes back in time.
  tempting: Each copy on its own only moves forward.
  lesson: my-own-write
  step: back
M-STICKY-FIXES-ALL:
  belief: Sticky sessions solve every problem with stale reads.
  tempting: They do solve one of them, and it's the one people notice first.
  lesson: my-own-write
  step: sticky
M-REPLICAS-SCALE-WRITES:
  belief: More copies mean more writes per second.
  tempting: More copies do mean more reads per second.
  lesson: write-heavy
  step: bet
M-ASYNC-RAISES-CEILING:
  belief: If OK comes sooner, the cluster can take more writes.
  tempting: A single client that waits for each OK does get more done.
  lesson: write-heavy
  step: sooner
M-FREE-READS:
  belief: A read costs nothing.
  tempting: It doesn't change anything, and followers can take reads off the leader.
  lesson: fresh-reads
  step: index
M-COPIES-ARE-FREE:
  belief: Writes only put load on the leader.
  tempting: No client ever writes to a follower.
  lesson: scaling-reads
  step: share
M-EQUAL-IS-BALANCED:
  belief: If every node gets the same number of requests, none is overloaded.
  tempting: It works while all nodes are equally fast and have room to spare.
  lesson: scaling-reads
  step: slow
M-QUEUE-ADDS-CAPACITY:
  belief: A longer queue lets a node handle more.
  tempting: The errors stop for a while, and a queue does absorb a short burst.
  lesson: scaling-reads
  step: slow
M-TIMEOUT-IS-DEATH:
  belief: No heartbeat means that the node is dead.
  tempting: When a node dies, missing heartbeats are the only sign you get.
  lesson: dead-or-quiet
  step: freeze
M-TIMEOUT-MEANS-FAILED:
  belief: If there's no reply, the write didn't happen.
  tempting: In a program on one machine, a call that fails has usually done nothing.
  lesson: retry-a-write
  step: bet
M-FAILOVER-LOSSLESS:
  belief: An automatic failover loses nothing.
  tempting: The service is back within seconds, and nobody reports an error.
  lesson: failover
  step: emergency
M-FAILOVER-IS-BUILT-IN:
  belief: A database that replicates also replaces its leader by itself.
  tempting: Managed services do both, so it's easy to think that failover is built into the database.
  lesson: real-system
  step: bet
M-EVEN-IS-SAFER:
  belief: Four nodes are safer than three.
  tempting: You do get one more copy of the data.
  lesson: elections
  step: four
M-MOST-VOTES-WINS:
  belief: The candidate with the most votes is elected.
  tempting: That's how many political elections work.
  lesson: elections
  step: four
M-NEW-STOPS-OLD:
  belief: Electing a new leader stops the old one.
  tempting: By definition, there's only one leader.
  lesson: split-brain
  step: promote
M-OLD-RESUMES:
  belief: When the old leader returns, it gets its job back, or at least its writes.
  tempting: It was there first, and its disk still has the data.
  lesson: old-leader-returns
  step: bet
M-CAP-PICK-TWO:
  belief: CAP means that you pick two out of three.
  tempting: That's how it's usually drawn.
  lesson: partitions
  step: split
M-LEADER-READ-FRESH:
  belief: If you read from the leader, you always get the current value.
  tempting: Every write goes through the leader.
  lesson: fresh-reads
  step: bet
M-CLOCKS-AGREE:
  belief: The clocks of two machines run at the same speed.
  tempting: They show the same time whenever you look, because something keeps correcting them.
  lesson: fresh-reads
  step: clock
M-LAG-IS-LOSS:
  belief: Whatever is delayed is lost.
  tempting: At the moment of a crash, a delayed write looks just like a lost one.
  lesson: the-log
  step: pause
M-CLIENT-RETRIES:
  belief: The client sends a write again even after it got an OK.
  tempting: Clients do retry, but only when they got no answer.
  lesson: old-leader-returns
  step: yours
M-NEW-LEADER-DELETES:
  belief: The new leader deleted the lost entries.
  tempting: The old leader does discard entries like these, but only later, from its own log.
  lesson: old-leader-returns
  step: bet
M-SENT-IS-STORED:
  belief: Once a write is sent, it's stored.
  tempting: Usually it is, a moment later.
  lesson: lost-after-ok
  step: bet
M-FIRST-ASKER-WINS:
  belief: The first node to ask for votes is elected.
  tempting: It usually is, because the logs are usually all the same.
  lesson: who-wins
  step: older
M-LONGEST-LOG-WINS:
  belief: When two logs differ, the longer one is kept.
  tempting: The longer log seems to know more.
  lesson: old-leader-returns
  step: bet
M-FOLLOWER-IS-DEAF:
  belief: A follower doesn't talk to clients.
  tempting: It doesn't accept writes, so it's easy to assume that it ignores all requests.
  lesson: one-writer
  step: bet
M-LEADER-IS-FIXED:
  belief: The leader is one particular machine, and always will be.
  tempting: In every drawing, the same box is the leader.
  lesson: one-writer
  step: roles
M-READS-NEED-VOTES:
  belief: The copies agree with each other before one of them answers a read.
  tempting: Copies of the same data should all give the same answer.
  lesson: my-own-write
  step: back
M-LATEST-IS-ENOUGH:
  belief: A copy that's behind only needs the newest values.
  tempting: In the end, the newest value of a key is the only one you see.
  lesson: the-log
  step: pause
M-COPIES-REPAIR-THEMSELVES:
  belief: When copies differ, they notice and sort it out among themselves.
  tempting: It would make sense, and some systems do have a repair job.
  lesson: the-log
  step: pause
M-ONE-COPY-IS-A-MAJORITY:
  belief: The leader and one follower are always a majority.
  tempting: With three nodes, they are.
  lesson: what-ok-promises
  step: race
M-FOLLOWER-KNOWS:
  belief: A follower knows when it's behind, and refuses to answer or waits.
  tempting: It talks to the leader all the time, so you'd expect it to know.
  lesson: lag
  step: instant
M-LAG-IS-STEADY:
  belief: Lag levels off by itself.
  tempting: On most days, it does.
  lesson: lag
  step: bet
M-DELAY-IS-RATE:
  belief: A longer delay always means fewer writes per second.
  tempting: It does, once the sender has to stop and wait for answers.
  lesson: lag
  step: flat
M-STALE-IS-ONE-GHOST:
  belief: Stale reads are one problem with one fix.
  tempting: "To the user they all look the same: something is missing."
  lesson: my-own-write
  step: sticky
M-WINDOW-IS-A-GUARANTEE:
  belief: If I read from the leader for a while after a write, I always see that write.
  tempting: You pick a time that's longer than any lag you've ever seen.
  lesson: my-own-write
  step: designs
M-SILENCE-IS-HARMLESS:
  belief: A node that's alive won't be replaced, however quiet it is.
  tempting: After all, there's nothing wrong with it.
  lesson: dead-or-quiet
  step: freeze
M-SHORTER-IS-BETTER:
  belief: A shorter timeout just makes failover faster.
  tempting: If the leader has really crashed, it does.
  lesson: dead-or-quiet
  step: tune
M-LINKS-BREAK-BOTH-WAYS:
  belief: When a link breaks, both ends notice.
  tempting: When you unplug a cable, it stops working in both directions.
  lesson: dead-or-quiet
  step: one-way
M-FRESHER-TEACHES:
  belief: If a follower has more entries than the new leader, it passes them on.
  tempting: The data is there, so why throw it away?
  lesson: failover
  step: emergency
M-PROMOTION-ENDS-OUTAGE:
  belief: The outage is over as soon as there's a new leader.
  tempting: That's the moment the dashboard goes green.
  lesson: outage
  step: bet
M-CLIENTS-NEVER-LEARN:
  belief: Clients stick with the leader they know, even if it's dead.
  tempting: Nobody tells them about the new one.
  lesson: outage
  step: bet
M-CHECK-IS-ACT:
  belief: Once a node has checked that it may write, it's safe to write.
  tempting: The two lines of code are right next to each other.
  lesson: lease-not-enough
  step: bet
M-SHARDS-ARE-MACHINES:
  belief: A node only works for the shards it leads.
  tempting: Clients send each write to one leader, and never see the followers repeat it.
  lesson: sharding
  step: split
M-HASH-SPREADS-LOAD:
  belief: Hashing spreads the load evenly.
  tempting: It does spread the keys evenly.
  lesson: sharding
  step: hot
M-SHARDS-COMMIT-TOGETHER:
  belief: If a write fails in one shard, the other shards undo theirs.
  tempting: That's what a transaction does in a single database.
  lesson: sharding
  step: transfer
M-FEW-KEYS-MOVE:
  belief: Adding a shard only moves the keys that the new shard gets.
  tempting: No other key needs to move.
  lesson: sharding
  step: grow
M-SYNC-STANDBY-SAME:
  belief: All databases do the same thing when a synchronous replica is missing.
  tempting: Their settings have similar names, and they behave alike while nothing is broken.
  lesson: synchronous-commit
  step: bet
M-LEADERS-COMPARE-NOTES:
  belief: If two leaders get conflicting writes, one of the clients gets an error.
  tempting: That's what happens when two clients race on one database.
  lesson: how-many-leaders
  step: bet
M-ONE-REPLICA-HANDLES-IT:
  belief: Without a leader, the replica that takes a request handles it alone.
  tempting: The client only ever talks to that one replica.
  lesson: one-many-none
  step: overlap
M-MAJORITY-IS-SPREAD:
  belief: If a majority has a write, it survives the loss of a region.
  tempting: It does survive the loss of any one node.
  lesson: region-fails
  step: bet
M-BACKLOG-STANDS-STILL:
  belief: The time to catch up is the backlog divided by the replica's speed.
  tempting: It would be, if nobody wrote anything in the meantime.
  lesson: add-a-replica
  step: bet
M-SHARDS-SHARE-ORDER:
  belief: If I can read a write, I can also read every write that came before it.
  tempting: That's true as long as all writes go through one log.
  lesson: answer-before-question
  step: bet
M-WEAKEST-PART:
  belief: A system is as available as its least available part.
  tempting: A chain is as strong as its weakest link.
  lesson: count-nines
  step: bet
M-COPIES-ADD-UPTIME:
  belief: Every extra replica makes a system more available.
  tempting: It does, as long as no request has to wait for that replica.
  lesson: count-nines
  step: bet
M-LEASE-STOPS-LEADER:
  belief: When a leader's lease runs out, it stops taking writes.
  tempting: It does, as long as the program that watches the lease is running.
  lesson: make-sure-its-dead
  step: frozen
M-RETRY-IS-RECOGNISED:
  belief: A database notices when it gets the same request twice.
  tempting: You know that it's a retry, and the two requests look exactly alike.
  lesson: safe-retries
  step: bet
M-LOOK-BEFORE-RETRY:
  belief: If a read doesn't find my write, it's safe to send it again.
  tempting: The leader itself says that the write isn't there.
  lesson: safe-retries
  step: ask
M-KEYS-STAY-BEHIND:
  belief: Each node keeps its own list of the requests that it has seen.
  tempting: Only the leader ever talked to the client.
  lesson: safe-retries
  step: failover
M-LOG-IS-FOREVER:
  belief: The leader keeps its whole log, so a follower can always catch up.
  tempting: Replaying the log from the start does give you the data, and a short break is never a problem.
  lesson: new-replica
  step: gap
M-FOLLOWER-IS-HARMLESS:
  belief: A follower that no write waits for can't hurt the leader.
  tempting: The data only flows from the leader to the follower.
  lesson: new-replica
  step: slot
M-SAME-LOG-SAME-DATA:
  belief: Nodes that have replayed the same log always have the same data.
  tempting: That's the whole point of a log, and it's true of every write with a plain value.
  lesson: what-travels
  step: bet
M-EVERY-FUNCTION-DIFFERS:
  belief: Any write that uses the time or a random number gives each node another result.
  tempting: A follower does run the statement later, on another machine.
  lesson: what-travels
  step: clock
M-TWO-WRITES-AGREE:
  belief: If my app sends each write to two systems, they end up with the same data.
  tempting: They do in every test, where one client writes at a time and nothing fails.
  lesson: search-index
  step: order
M-LOG-READER-IS-SAFE:
  belief: A copy that reads the log can be late, but it can't be wrong.
  tempting: That's true for as long as the same node leads.
  lesson: search-index
  step: failover
M-ISR-IS-A-MAJORITY:
  belief: Kafka commits a record once a majority of its replicas have it.
  tempting: Raft does, and min.insync.replicas = 2 of three looks like a majority.
  lesson: kafka-replication
  step: bet
