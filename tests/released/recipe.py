"""The things that a new corpus tries. Add to these tables when the product gains a message, a call or a file.

A table only shapes corpora that are frozen later: each corpus keeps its own copy in `given.json`."""

from __future__ import annotations

RUN = "v=1&seed=7&do=1000:write+x+1;2500:kill+A&end=4000&look=4000"
"""The run that exports and the history are asked about."""
SETTINGS = {
    "five nodes": {"nodes": 5, "replication": "quorum"},
    "shards": {"nodes": 5, "shards": 3, "replication-factor": 3},
    "postgresql": {"system": "postgresql"},
    "mysql": {"system": "mysql"},
    "kafka": {"system": "kafka"},
}
"""Each of these gets a room, a link and a scenario file."""
EMBEDS = {
    "embedded scene": "/embed/async-loss?look=2.5s&start=paused",
    "embedded step": "/embed/lost-after-ok/bet?theme=light",
}
OWN_LESSONS = ("30-mine", "interview/40-my-question", "challenges/20-my-challenge")
"""Files that `lessons new` writes."""
OWN_SCENARIO = """\
title: A cut-off leader – and a write to it
seed: 4
script: [write x 1, wait 3s, partition A | B C, write x 2 to A, wait 12s, heal, wait 5s]
"""
FILES = {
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
    "files/history.jsonl": """\
{"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1}
{"process": 0, "type": "ok", "f": "write", "key": "x", "value": 1}
{"process": 1, "type": "invoke", "f": "read", "key": "x", "value": null}
{"process": 1, "type": "ok", "f": "read", "key": "x", "value": 0}
""",
    "files/tour.txt": """\
from server.cluster import Simulation, commands
run = Simulation(seed=7)
run.execute(commands.Write("x", "1"))
run.run_until(2_000_000)
run.execute(commands.Kill("leader"))
run.run_until(9_000_000)
print(run.leader().name, run.leader().replicas[0].store["x"][0])
""",
}
"""Files that a person writes, by their paths in the corpus."""
CALLS = (
    "run CORPUS/lessons/scenes/my-scene.yaml --json",
    "sweep CORPUS/lessons/experiments/my-sweep.yaml --json",
    "sweep CORPUS/lessons/experiments/my-sweep.yaml --csv",
    "check CORPUS/files/history.jsonl --initial 0",
    "explore --seeds 1 --from 3 --protocol votes --policy quorum --out SCRATCH",
    " ".join(["lessons check", *(f"CORPUS/lessons/{name}.md" for name in OWN_LESSONS)]),
)
MESSAGES = (
    ("open", {"link": "v=1&do=1000:cut+A+B;1000:cut+A+C;1000:write+x+1;2000:kill+A&end=12000&look=12000"}),
    ("complete", {"text": "ki"}),
    ("ledger", {}),
    ("evidence", {"promise": "durable"}),
    ("why", {"sequence": 3}),
    ("why", {"operation": 1}),
    ("share", {"look_us": 0}),
    ("branch", {"at_us": 0, "text": "kill B"}),
    ("enter", {"branch": 1}),
    ("command", {"text": "write x 2"}),
    *(
        ("playback", {"action": each})
        for each in ("play", "skip", "dwell", "steady", "follow", "pause", "step")
    ),
    ("playback", {"action": "speed", "speed": 2.0}),
    ("lesson", {"action": "open", "lesson": "one-writer", "language": "de", "still": True}),
    ("lesson", {"action": "leave"}),
    ("restart", {"scenario": "election"}),
    ("restart", {"seed": 4, "settings": {"nodes": 3}, "look_us": 1000}),
    ("command", {"text": "write x 1"}),
)
ROUTES: tuple[str, ...] = ()
"""Addresses that no earlier corpus has and that the home page doesn't link to."""
