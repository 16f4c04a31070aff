"""Helpers for tests with real servers. A test is skipped, with the reason, if its system isn't installed."""

from __future__ import annotations

from typing import Any

import pytest

from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.cluster import RealCluster
from server.hosts.real_servers.drivers import driver
from server.hosts.real_servers.problems import NotInstalled, wait_for
from server.observers.language import parse
from server.simulator.cluster.commands import Command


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
