"""A folder on a file system so small that a server can fill it."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

from server.hosts.real_servers.problems import ServerProblem

CAN_MOUNT = sys.platform == "linux" and os.geteuid() == 0
SPARE_MB = 2
"""The size of a file that an operator can delete, so that a server with a full disk can start again."""


class SmallDisk:
    """A tmpfs in place of a folder. Nothing may have that folder open while it's replaced."""

    def __init__(self, folder: Path, size_mb: int) -> None:
        """Move the folder's files onto a new file system. Raises `ServerProblem` or `OSError`."""
        self._folder, owner = folder, folder.stat()
        old = folder.rename(folder.with_suffix(".old"))
        folder.mkdir()
        mount = ["mount", "-t", "tmpfs", "-o", f"size={size_mb + SPARE_MB}m", "tmpfs", str(folder)]
        done = subprocess.run(mount, check=False, capture_output=True, text=True)
        try:
            if done.returncode:
                old.replace(folder)
                raise ServerProblem(f"Couldn't make a small disk: {' '.join(done.stderr.split())}")
            (folder / "spare").write_bytes(bytes(SPARE_MB * 2**20))
            shutil.copytree(old, folder, dirs_exist_ok=True)
        except OSError as problem:
            self.close()
            old.replace(folder)
            raise ServerProblem(f"The files in {folder.name} don't fit into {size_mb} MB.") from problem
        shutil.rmtree(old)
        for path in (folder, *folder.rglob("*")):
            os.chown(path, owner.st_uid, owner.st_gid)

    def free_spare(self) -> None:
        """Delete the spare file."""
        (self._folder / "spare").unlink(missing_ok=True)

    def close(self) -> None:
        """Remove the file system, with its files."""
        subprocess.run(["umount", "--lazy", self._folder], check=False, capture_output=True)
