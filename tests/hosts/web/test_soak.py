"""A real server's memory levels off while rooms are made and left."""

from __future__ import annotations

import json
import re
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
import requests

from tests.support.serving import Server, patched
from tests.support.tabs import Tab, visit

pytestmark = pytest.mark.slow

ROUNDS, VISITORS = 12, 40
SMALL_SERVER = """
import sys
from server.hosts.web.process import collector

collector.FULL_EVERY, collector.FREED_RUNS_MAX = 50, 250
collector.IDLE_GROWTH = 1_000  # As if somebody were always connected.
rooms.limits = replace(rooms.limits, rooms_max=12, events_kept=1_000, checkpoint_events=1_000)
app.add_url_rule("/heap", "heap", lambda: {"blocks": sys.getallocatedblocks()})
"""
"""A server that holds so few rooms, with so few events each, that it's full within a round. It
clears up after 250 runs, not thousands."""
BUSY = [("press", {"commands": ["load writes 50/s"]}), ("playback", {"action": "speed", "speed": 20})]
VISITS: list[list[tuple[str, dict[str, Any]]]] = [
    BUSY,
    [*BUSY, ("branch", {"at_us": 0, "text": "kill A"}), ("undo", {}), ("restart", {"seed": 3}), *BUSY],
    [("restart", {"settings": {"system": "postgresql"}}), *BUSY],
    [("restart", {"lanes": [{"replication": "async"}, {"replication": "sync"}]}), *BUSY],
    [("lesson", {"action": "open", "lesson": "lag"})],
]


def come_and_go(server: Server, cookie: str, requests_made: list[tuple[str, dict[str, Any]]]) -> None:
    with Tab(server, cookie) as tab:
        tab.socket.settimeout(60)
        while '"keyframe"' not in tab.until(lambda text: text.startswith("42")):
            pass
        for name, payload in requests_made:
            answer = tab.ask(name, payload)
            assert answer["ok"] or "too busy" in answer["error"]["says"], json.dumps(answer)
        requests.get(f"{server.url}history.json", headers={"Cookie": cookie}, timeout=60)


def test_memory_levels_off_while_rooms_are_made_and_left(tmp_path: Path) -> None:
    """The second half needs no more than the first. Every fourth visitor comes back once."""
    heaps = []
    with Server(tmp_path, program=patched(SMALL_SERVER)) as server, ThreadPoolExecutor(2) as pool:
        earlier: list[str] = []
        for _ in range(ROUNDS):
            cookies = [visit(server) for _ in range(VISITORS)]
            visits = [(cookie, VISITS[at % len(VISITS)]) for at, cookie in enumerate(cookies)]
            visits += [(cookie, []) for cookie in earlier[::4]]
            list(pool.map(lambda each: come_and_go(server, *each), visits))
            earlier = cookies
            list(
                pool.map(lambda _: come_and_go(server, visit(server), []), range(12))
            )  # They push out the rest.
            time.sleep(3)  # Finished runs are freed in the background.
            metrics = requests.get(f"{server.url}metrics", timeout=60).text
            (resident,) = re.findall(r"^process_resident_memory_bytes (\S+)", metrics, re.MULTILINE) or ["0"]
            heaps.append(
                requests.get(f"{server.url}heap", timeout=60).json() | {"MB": float(resident) // 1e6}
            )
            print(heaps[-1], flush=True)
    for name, growth in {"blocks": 1.1, "MB": 1.15}.items():
        figures = [each[name] for each in heaps]
        assert max(figures[ROUNDS // 2 :]) <= growth * max(figures[: ROUNDS // 2]), (name, figures)
