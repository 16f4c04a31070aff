"""Plays a script on PostgreSQL's preset, and reads the run."""

import yaml

from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from tests.support.runs import come_true


def played(script: str, standbys: str = "", **settings: object) -> Run:
    """Return a run of PostgreSQL after some lines, separated by semicolons, whose expectations hold."""
    settings |= {"synchronous_standby_names": standbys, "jitter": 0}
    file = {"title": "Test", "system": "postgresql", "settings": settings, "script": script.split("; ")}
    return come_true(read_scenario(yaml.safe_dump(file), "test"))


def senders(run: Run) -> dict:
    """Return A's `pg_stat_replication`."""
    return run.state["nodes"]["A"]["replicas"][0]["senders"]


def times_us(run: Run, kind: type, **facts: object) -> list[int]:
    """Return when the events of a kind happened that have these facts."""
    trace = run.simulation.trace
    return [each.at_us for each in trace if isinstance(each, kind) and facts.items() <= each.facts().items()]
