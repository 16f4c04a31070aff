"""Runs as a lecturer plays them in the playground."""

from server.runs.sharing import links
from tests.support.walks import new_run

LOST = "add D; 3; add E; 3; latency E others 1200ms; 2; write x 2; 4; write x 3; ok; kill A; 12; restart A; 8"
STALE = "set apply 5s on B; 2; write x 2; 1; read x from B; 6; read x from B; 1"
SPLIT = "partition A; 0.5; write x 2; 12; heal; 6"


def played(cluster, script, **settings):
    """Play commands and seconds. `ok` waits for the last request, as the playground's hold does."""
    run = new_run(cluster, **({"replication": "async"} if cluster == "textbook" else {}) | settings)
    for line in script.split("; "):
        if line == "ok":
            while run.state["operations"][str(run.simulation.operation_count)]["outcome"] == "pending":
                run.step()
        elif line[0].isdigit():
            run.advance(run.now_us + round(float(line) * 1e6))
        else:
            run.command(line)
    return run


def link_of(run):
    return links.write_link(links.shared_run(run))
