"""The things that a new corpus tries. Add to these tables when the product gains a page, a call or a file.

A table only shapes corpora that are frozen later: each corpus keeps its own copy in `given.json`."""

from __future__ import annotations

from hashlib import sha256

from tests.support.browser.pdfs import numbered

RUN = "v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000&look=4000"
"""The run that exports are asked about."""
LOSS = (
    "v=1&set=replication:async&do=1000:cut+A+B;1000:cut+A+C;1000:write+x+1;2000:kill+A&end=12000&look=12000"
)
"""A run that loses a write."""
DEMO_RUN = (
    "v=1&set=replication:async,send-delay:2s"
    "&do=1000:write+x+2;5000:write+x+3;6000:kill+A;20000:restart+A;28000:read+x;30000:write+y+1&end=36000"
)
"""The run that a lecturer adds to a lecture."""
TYPED_LOGS = ("S1: 1 1 2\nS2: 1, 1\nS3: 1 1 1 1", "S1: 3")
"""An exercise's logs and terms, as a person types them."""
SETTINGS = {
    "five nodes": {"nodes": 5, "replication": "quorum"},
    "shards": {"nodes": 5, "shards": 3, "replication-factor": 3},
    "postgresql": {"system": "postgresql"},
    "mysql": {"system": "mysql"},
    "kafka": {"system": "kafka"},
    "redis": {"system": "redis"},
    "search index": {"system": "postgresql", "search-index": "log"},
}
"""Each of these gets a room, a link and a scenario file."""
EMBEDS = {
    "embedded scene": "/embed/async-loss?look=2.5s&start=paused",
    "embedded step": "/embed/lost-after-ok/bet?theme=light",
}
OWN_LESSONS = (
    "30-mine.md",
    "interview/40-my-question.md",
    "challenges/20-my-challenge.md",
    "outages/20-my-outage.md",
    "cases/20-my-case.yaml",
    "lectures/20-my-lecture.yaml",
)
"""Files that `lessons new` writes."""
OWN_SCENARIO = """\
version: 1
title: A cut-off leader – and a write to it
seed: 4
script: [write x 1, wait 3s, partition A | B C, write x 2 to A, wait 12s, heal, wait 5s]
"""
OWN_REPLICA = """\
class Replica(Node):
    def on_start(self):
        self.early = {}

    def on_write(self, request):
        self.log.append(Entry(self.epoch, request.key, request.value))
        for name in self.others:
            self.send(name, "copy", at=len(self.log) - 1, entry=self.log[-1])
        self.ok(request)

    def on_copy(self, sender, at, entry):
        self.early[at] = entry
        while len(self.log) in self.early:
            self.log.append(self.early.pop(len(self.log)))
"""
"""A learner's code that passes the lab's first stage, and fails its second."""
OWN_PDF = numbered(2)
OWN_ORDER = """\
version: 1
title: Every kind of item – Woche 3
about: Two votes, and one item of each other kind.
minutes: 45
order:
  - lesson: lost-after-ok
    steps: [orders, bet]
    minutes: 8
    notes: |
      Ask for <hands> first.
      Then “why?”
  - title: The power cut
    scenario_file: |
      version: 1
      title: The power cut
      settings: { replication: async }
      script: [cut A B, cut A C, write x 2, wait until last_write.ok, stop, kill A, wait until leader != none]
      predict:
        ask: A is about to die. How many writes will be lost?
        measure: { probe: lost }
        options:
          - { id: none, text: None, match: x == 0, why: Only A had x=2. }
          - { id: one, text: One, match: x == 1 }
  - show: join
  - lesson: one-writer/meet
    language: de
  - question: my-question
  - scenario: quorum-survives
  - link: /play?v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000
  - compare: scenario=power-failure&runs=async,quorum
  - story: leader-dies
  - playground: /play?v=1&seed=7&set=nodes:5
  - slide: |
      # Two ways to say OK

      - **Async**: at once
  - poll: Five nodes. How many can fail?
    options: [One, Two, Three]
    answer: Two
    why: The other three are a majority.
  - { pdf: talk.pdf, digest: "DIGEST", pages: 1-2 }
  - lesson: ok-wait-17
  - try: sync-or-async
    system: kafka
  - end: Count the copies.
""".replace("DIGEST", sha256(OWN_PDF).hexdigest()[:16])
CONFIGURATIONS = {
    "files/postgresql.conf": """\
wal_level = replica
max_wal_senders = 10
shared_buffers = 128MB
synchronous_commit = local
synchronous_standby_names = 'ANY 1 (b, c)'
""",
    "files/patroni.yml": """\
scope: orders
name: a
bootstrap:
  dcs:
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
    synchronous_mode: false
""",
    "files/my.cnf": """\
[mysqld]
server_id = 1
log_bin = binlog
gtid_mode = ON
enforce_gtid_consistency = ON
sync_binlog = 1
""",
    "files/server.properties": """\
default.replication.factor=3
min.insync.replicas=1
unclean.leader.election.enable=true
""",
    "files/redis.conf": """\
appendonly yes
appendfsync everysec
min-replicas-to-write 1
""",
}
FILES = {
    **CONFIGURATIONS,
    "lessons/lectures/21-every-kind.yaml": OWN_ORDER,
    "files/replica.txt": OWN_REPLICA,
    "files/history.edn": """\
{:process 0, :type :invoke, :f :write, :value [1 2]}
{:process 0, :type :ok, :f :write, :value [1 2]}
{:process 1, :type :invoke, :f :read, :value [1 nil]}
{:process 1, :type :ok, :f :read, :value [1 2]}
""",
    "lessons/scenes/my-scene.yaml": OWN_SCENARIO,
    "lessons/experiments/my-sweep.yaml": """\
title: Replicas and latency
ask: How long does a write take with more nodes?
vary: { nodes: [2, 3] }
seeds: 1
settings: { replication: sync }
script: [load writes 5/s, wait 3s]
measure: [write_latency_ms]
top: 2000
""",
    "files/exercise.yaml": """\
logs: { A: [1, 1, 2], B: [1, 1], C: [1, 1, 1, 1] }
terms: { A: 3 }
settings: { elections: by-hand }
script: [timeout A, wait 3s, expect leader == A and log(C).kept == 2]
""",
    "files/history.jsonl": """\
{"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1}
{"process": 0, "type": "ok", "f": "write", "key": "x", "value": 1}
{"process": 1, "type": "invoke", "f": "read", "key": "x", "value": null}
{"process": 1, "type": "ok", "f": "read", "key": "x", "value": 0}
""",
}
"""Files that a person writes, by their paths in the corpus."""
CALLS = (
    "run CORPUS/lessons/scenes/my-scene.yaml --json",
    "sweep CORPUS/lessons/experiments/my-sweep.yaml --json",
    "sweep CORPUS/lessons/experiments/my-sweep.yaml --csv",
    "check CORPUS/files/history.jsonl --initial 0",
    "explore --seeds 1 --from 3 --protocol votes --policy quorum --out SCRATCH",
    "check CORPUS/files/history.edn --pairs keys",
    "explore --seeds 1 --from 3 --family fetch --shards 2 --out SCRATCH",
    " ".join(["lessons check", *(f"CORPUS/lessons/{name}" for name in OWN_LESSONS)]),
    "lab check CORPUS/files/replica.txt --stage 1 --json",
    "lab check CORPUS/files/replica.txt --stage 2 --json",
    "run CORPUS/files/exercise.yaml --json",
    "explore --seeds 1 --from 3 --protocol votes --policy quorum --out SCRATCH --json",
    "lab check CORPUS/files/replica.txt --stage 1 --seed 3 --json",
    "help run",
    "--version",
)
ROUTES = (
    "/metrics",
    "/join",
    "/JOIN",
    "/systems/configuration",
    "/embed/mine/bet?vote",
    "/embed/async-loss?size=wall",
    "/interview/drill",
    "/interview/sheet",
    "/interview/cases/my-case",
    "/outages",
    "/outages/my-outage",
    "/outages/my-outage/print",
    "/teach",
    "/teach/homework",
    "/teach/homework/results",
    "/homework",
    "/lab",
    "/lab/copy",
    "/manual",
    "/manual/python",
    "/manual/source/server/simulator/cluster/log",
    "/teach/new",
    "/teach/new?from=my-lecture",
    "/teach/replication-in-50-minutes",
    "/teach/failover-in-20-minutes",
    "/teach/kafka-and-postgresql-in-45-minutes",
    "/teach/my-lecture",
    "/teach/my-lecture/print?answers",
    "/lessons/lag/read",
    "/lessons/mine/read",
    "/practice",
    "/practice/ok-wait?n=17",
    "/practice/who-can-win?n=17-18",
    "/practice/ok-wait/print?n=17-18",
    "/compare/own",
)
"""Addresses that no earlier corpus has and that the home page doesn't link to."""
