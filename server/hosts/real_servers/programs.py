"""Finds the programs of real servers, and the folder for what's worth keeping between starts."""

from __future__ import annotations

import glob
import os
import re
import shutil
import subprocess
from pathlib import Path

from server.hosts.real_servers.problems import NotInstalled


def find_program(name: str, advice: str, *elsewhere: str) -> Path:
    """Return a program from PATH, or else from the folders that match these patterns, the newest first.

    Raises `NotInstalled` with `advice`, a sentence on how to install it."""
    folders = [each for pattern in elsewhere for each in sorted(glob.glob(pattern), key=_numbers)[::-1]]
    found = shutil.which(name, path=os.pathsep.join([*os.get_exec_path(), *folders]))
    if found is None:
        raise NotInstalled(f"Couldn't find the program {name}. {advice}")
    return Path(found).resolve()


def _numbers(text: str) -> list[int]:
    return [int(digits) for digits in re.findall(r"\d+", text)]


def program_version(program: Path) -> str:
    """Return the version that a program prints, such as `15.18`. Raises `NotInstalled` if it doesn't run."""
    try:
        printed = subprocess.run([program, "--version"], capture_output=True, text=True, check=False).stdout
    except OSError:
        printed = ""
    found = re.search(r"(?<=[ =])\d+(\.\d+)*", printed)
    if found is None:
        raise NotInstalled(f"The program {program} doesn't run. Install it again.")
    return found[0]


def cache_folder() -> Path:
    """Return the user's folder for downloads and empty databases. It's safe to delete."""
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "follow-the-leader"
