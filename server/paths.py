"""Knows this installation: where its folders are, how it was started, and how to add an extra to it.

In a checkout, static files, templates and lessons are next to `server/`. In an installed package they're
inside it. No other module may depend on the folder that the server was started from.
"""

from __future__ import annotations

import json
import os
import re
import shlex
import shutil
import sys
from pathlib import Path

NAME = "follow-the-leader"
MEMORY = ":memory:"
"""With `--data :memory:`, rooms are lost when the server stops."""
DATABASE = "FOLLOW_THE_LEADER_DATABASE"
"""The environment variable that stands in for `--database`, so that no command line shows a password."""
_STARTED_AS = "FOLLOW_THE_LEADER_STARTED_AS"
"""The environment variable that tells a child process how its parent was started."""
_ANY_SOURCE = "git+URL"
"""Stands for the repository. It fails if somebody runs it as it is. A plain word would name a package."""
_PACKAGE = Path(__file__).resolve().parent
_BROWSER_LIBRARY = "vendor/socket.io.esm.min.js"
"""A file in `static` that every page needs and that only the installation downloads."""


def folder(name: str) -> Path:
    """Return the folder `name`. Raises `FileNotFoundError` if the installation is incomplete."""
    for root in (_PACKAGE.parent, _PACKAGE):
        # Next to an installed package are other people's packages, so look there only in a checkout.
        if (root is _PACKAGE or is_checkout()) and (root / name).is_dir():
            return root / name
    raise FileNotFoundError(f"The folder {name} is missing from this installation.")


def data_folder() -> Path:
    """Return this platform's folder for a user's application data."""
    import platformdirs  # The build and the browser import this module without it.

    if sys.platform == "win32" and (chosen := os.environ.get("LOCALAPPDATA")):
        return Path(chosen, NAME)  # platformdirs ignores this variable, and would leave the rooms behind.
    return platformdirs.user_data_path(NAME, appauthor=False)


def cache_folder() -> Path:
    """Return this platform's folder for downloads that can be fetched again."""
    import platformdirs

    return platformdirs.user_cache_path(NAME, appauthor=False)


def missing() -> str | None:
    """Return a file or folder that's missing and that every page needs, or None if nothing is missing."""
    try:
        library = folder("static") / _BROWSER_LIBRARY
    except FileNotFoundError:
        return "static"
    return None if library.is_file() else str(library)


def command(*, is_public: bool = False) -> str:
    """Return the command that started this program, for hints.

    Pages and exported files are public: their hints name no folder of this machine and no repository."""
    words = _started_as()
    if is_public:
        if words[0] in ("uvx", "pipx"):
            words[-2] = _ANY_SOURCE
        elif Path(words[0]).parts[:-2] != (".venv",):  # The README's own folder is no secret.
            words[0] = Path(words[0]).name
    return shell_line(words)


def install_line(extra: str = "") -> str:
    """Return the shell command that adds an extra, or just the missing libraries, to this installation.

    It never asks an index for this package: anybody could register its name there."""
    wanted, prefix = f"[{extra}]" if extra else "", Path(sys.prefix)
    requirement = f"{NAME}{wanted} @ {_source() or _ANY_SOURCE}"
    if runner := _runner():
        return shell_line([*runner, requirement, NAME, *sys.argv[1:]])
    if (prefix / "uv-receipt.toml").is_file():
        return shell_line(["uv", "tool", "install", "--force", requirement])
    if (prefix / "pipx_metadata.json").is_file():
        return shell_line(["pipx", "install", "--force", requirement])
    # The libraries are enough, so an installed package's source doesn't have to exist anymore.
    named = ["-e", f"{_PACKAGE.parent}{wanted}"] if is_checkout() else _libraries(extra) or [requirement]
    if _metadata("INSTALLER").strip() == "uv":  # Its environments have no pip.
        return shell_line(["uv", "pip", "install", "--python", sys.executable, *named])
    return shell_line([sys.executable, "-m", "pip", "install", *named])


def file_server_line(site: Path) -> str:
    """Return the shell command that serves a folder on this machine."""
    return shell_line([_shortest(sys.executable), "-m", "http.server", "-b", "127.0.0.1", "-d", str(site)])


def missing_library(library: str, extra: str = "") -> str:
    """Return the message for a Python library that isn't installed."""
    return f"Couldn't find the Python library {library}. To get it, run: {install_line(extra)}"


def child(module: str, *arguments: str) -> tuple[list[str], dict[str, str]]:
    """Return the command and the environment that run one of our modules in a new process.

    The child imports this very package, even if the current folder has a `server.py` of its own."""
    environment = {**os.environ, _STARTED_AS: json.dumps(_started_as())}
    if _PACKAGE.parent.name not in ("site-packages", "dist-packages"):
        folders = [str(_PACKAGE.parent), os.environ.get("PYTHONPATH")]
        environment["PYTHONPATH"] = os.pathsep.join(filter(None, folders))
    return [sys.executable, "-P", "-m", module, *arguments], environment


def is_checkout() -> bool:
    """Return whether this is a clone, whose files somebody may edit."""
    return (_PACKAGE.parent / "pyproject.toml").is_file()


def _started_as() -> list[str]:
    """Return the words that came before the subcommand. Library callers get the command's name."""
    if _STARTED_AS in os.environ:
        return list(json.loads(os.environ[_STARTED_AS]))
    program = Path(sys.argv[0])
    if program.stem == NAME:
        if runner := _runner():
            return [*runner, _source() or _ANY_SOURCE, NAME]
        return [_shortest(sys.argv[0])]
    if program.name == "__main__.py" and program.resolve().parent == _PACKAGE:
        python, *options = sys.orig_argv[: len(sys.orig_argv) - len(sys.argv) + 1]
        # Somebody's own server.py can hide the package, but not the command that's installed beside Python.
        script = shutil.which(NAME, path=Path(shutil.which(python) or python).parent)
        return [_shortest(script)] if script and "-P" not in options else [_shortest(python), *options]
    return [NAME]


def _runner() -> list[str]:
    """Return the start of the command if this environment is a temporary one of uvx or `pipx run`."""
    prefix = Path(sys.prefix)
    if is_checkout():
        return []
    if prefix.parent.name.startswith(("archive-v", "environments-v")):  # Folders in uv's cache.
        return ["uvx", "--from"]
    if (prefix / "pipx_metadata.json").is_file() and prefix.parent.name != "venvs":
        return ["pipx", "run", "--spec"]
    return []


def _source() -> str:
    """Return the URL that this package was installed from (PEP 610), or "" if it wasn't recorded."""
    record = json.loads(_metadata("direct_url.json") or "{}")
    url = str(record.get("url", ""))
    if origin := record.get("vcs_info"):
        revision = origin.get("requested_revision")
        return f"{origin['vcs']}+{url}" + (f"@{revision}" if revision else "")
    return url


def _libraries(extra: str) -> list[str]:
    """Return the requirements of an extra, or of the package itself. The build has resolved nested extras."""
    found = re.findall(
        r"^Requires-Dist: ([^;\n]+)(?:; extra == '(.+)')?$", _metadata("METADATA"), re.MULTILINE
    )
    return [library for library, needed_by in found if needed_by == extra]


def _metadata(file: str) -> str:
    """Return a file that the installer wrote about this package, or "" if there's none."""
    from importlib import metadata  # Importing it is slow, and few runs need it.

    return next((each.read_text(file) or "" for each in metadata.distributions(name=NAME)), "")


def _shortest(program: str) -> str:
    """Return only a program's name if that's enough for the shell to find it."""
    name = Path(program).name
    found = shutil.which(name)
    # Only the folders are compared: the Python of every virtual environment links to the same file.
    return name if found and Path(found).parent == Path(program).parent else program


def shell_line(words: list[str]) -> str:
    """Join words for this platform's shell."""
    if sys.platform == "win32":
        return " ".join(f'"{word}"' if set(word) & set(" []&<>,") else word for word in words)
    return shlex.join(words)
