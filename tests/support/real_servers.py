"""Helpers for tests with real servers. A test is skipped, with the reason, if its system isn't installed."""

from __future__ import annotations

from typing import Any

import pytest

from server.cluster.commands import Command
from server.language import parse
from server.real.clients import RealOperation
from server.real.cluster import RealCluster
from server.real.drivers import driver
from server.real.problems import NotInstalled, wait_for


def installed(name: str, **options: Any) -> RealCluster:
    """Return a cluster that hasn't started yet, or skip the test."""
    try:
        return driver(name)(**options)
    except NotInstalled as problem:
        pytest.skip(f"Not tested on real {name}. {problem}")


def tell(cluster: RealCluster, *lines: str) -> None:
    """Give a real cluster some commands."""
    for line in lines:
        command = parse(line)
        assert isinstance(command, Command)
        cluster.execute(command)


def answer(cluster: RealCluster, line: str) -> RealOperation:
    """Give a command, and return the newest operation once it has ended."""
    tell(cluster, "set operation-timeout 100s", line)
    operation = cluster.clients.operations[-1]
    wait_for(lambda: operation.outcome != "pending", "an answer")
    return operation
