"""Asks the real programs what they make of a file, and our readers the same. None of them starts a server."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

from server.runs.configurations.finding import find
from server.runs.configurations.meaning import Meaning
from server.runs.configurations.pasted import read_pasted
from server.simulator.files.text import UnreadableFile
from server.work import finish

REFUSED = "refused"
Values = dict[str, str] | str
"""Some settings' values, or `REFUSED`."""

PATRONI_LOADER = """
import json, logging, sys, yaml
from patroni import global_config
from patroni.collections import CaseInsensitiveSet
from patroni.config import Config
from patroni.postgresql.validator import transform_postgresql_parameter_value
from patroni.tags import Tags
from patroni.utils import parse_bool, parse_int
from patroni.watchdog.base import WatchdogConfig

logging.disable()
answers = []
for path in sys.argv[1:]:
    config = Config(path, validator=None)
    dynamic = config["bootstrap"]["dcs"]
    if not config.set_dynamic_configuration(dynamic):
        answers.append("refused")
        continue
    global_config.update(None, dynamic)
    tags = type("Member", (Tags,), {"tags": config.get("tags", {})})()
    written = {
        name.lower(): transform_postgresql_parameter_value(150000, name, value, CaseInsensitiveSet())
        for name, value in config["postgresql"]["parameters"].items()
    }
    commit, timeout = written.get("synchronous_commit"), written.get("wal_sender_timeout")
    answers.append({
        **{name: config[name] for name in ("ttl", "loop_wait", "retry_timeout")},
        "synchronous_mode": global_config.is_synchronous_mode,
        "synchronous_mode_strict": global_config.is_synchronous_mode_strict,
        "failsafe_mode": global_config.check_mode("failsafe_mode"),
        "pause": global_config.is_paused,
        "maximum_lag_on_failover": global_config.maximum_lag_on_failover,
        "use_pg_rewind": bool(config["postgresql"].get("use_pg_rewind")),
        "watchdog": WatchdogConfig(config).mode != "off" and "watchdog" in config,
        "nofailover": tags.nofailover,
        "nosync": tags.nosync,
        "synchronous_commit": {True: "on", False: "off"}.get(parse_bool(commit), commit or "on"),
        "wal_sender_timeout": 60000 if timeout is None else parse_int(timeout, "ms"),
    })
print(json.dumps(answers))
"""
"""Patroni changes global state when it's imported, so it gets a process of its own."""


def ours(text: str, kind: str) -> Meaning | str:
    """Return what our reader makes of a file."""
    try:
        return finish(find(finish(read_pasted(text.encode())), kind)).meaning
    except UnreadableFile:
        return REFUSED


def _run(*command: str | Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, capture_output=True, text=True, check=False, errors="replace")


def ask_postgresql(program: Path, folder: Path, text: str, name: str) -> str:
    """Return one setting's value. `postgres -C` only reads the file, so even root may run it."""
    (folder / "postgresql.conf").write_text(f"{text}\n", "utf-8")
    done = _run(program, "-C", name, "-D", folder)
    return REFUSED if done.returncode else done.stdout.removesuffix("\n")


def ask_options(program: Path, folder: Path, text: str) -> Values:
    """Return the options of MySQL or MariaDB."""
    (folder / "my.cnf").write_text(f"{text}\n", "utf-8")
    command = (program, f"--defaults-file={folder / 'my.cnf'}", f"--datadir={folder}")
    done = _run(*command, "--help", "--verbose")
    # MySQL's help goes on after an option that stops the server.
    if done.returncode or (program.name == "mysqld" and _run(*command, "--validate-config").returncode):
        return REFUSED
    values = {
        name.replace("-", "_"): value for name, value in re.findall(r"(?m)^([a-z-]+) +(\w+)$", done.stdout)
    }
    if "Parsing options for plugin 'rpl_semi_sync_source' failed" in done.stderr:
        return {name: value for name, value in values.items() if "_source_" not in name}
    return values


def ask_patroni(folder: Path, texts: Sequence[str]) -> list[Values]:
    """Return the settings of each of these files."""
    paths = [folder / f"{number}.yml" for number in range(len(texts))]
    for path, text in zip(paths, texts, strict=True):
        path.write_text(text, "utf-8")
    clean = {name: value for name, value in os.environ.items() if not name.startswith("PATRONI")}
    printed = subprocess.check_output([sys.executable, "-c", PATRONI_LOADER, *paths], env=clean)
    return [
        each if each == REFUSED else {name: str(value).lower() for name, value in each.items()}
        for each in json.loads(printed)
    ]
