"""A blind student: the screen reader Orca with Firefox, on a display of their own. Speech is read from its log."""

from __future__ import annotations

import fcntl
import os
import re
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from time import monotonic

from tests.support.browser.engines import Window, firefox, program, running, wait_for

SETTINGS = """import orca.debug, orca.settings
orca.debug.debugFile = open({log!r}, "w", buffering=1, encoding="utf-8")
orca.debug.debugLevel = orca.debug.LEVEL_INFO
orca.settings.enableKeyEcho = False
orca.settings.sayAllOnLoad = False
orca.settings.enableSound = False
"""
"""Orca's `orca-customizations.py`. Its own `--debug-file` is buffered."""
SPEECH = re.compile(r"SPEECH OUTPUT: '(.*?)' ?(?:voice=\w+ ?)?(?:\{.*|None)?$", re.MULTILINE)
QUIET_SECONDS = 1.0
"""Orca has finished once it has said nothing for this long."""
PRESSES_MAX = 60


class Listener:
    """A student who presses real keys, and knows only what Orca says."""

    def __init__(self, window: Window, log: Path, desktop: dict[str, str]) -> None:
        self.window = window
        self.log = log
        self.desktop = {**os.environ, **desktop}
        self.transcript: list[str] = []
        """Everything that was said, with the keys in brackets."""
        self._read_bytes = 0
        self._heard: list[str] = []

    @property
    def heard(self) -> str:
        """Return what Orca has said since the last key."""
        with self.log.open("rb") as file:
            file.seek(self._read_bytes)
            lines = file.read().rpartition(b"\n")[0]
        self._read_bytes += len(lines)
        said = [" ".join(each.split()) for each in SPEECH.findall(lines.decode("utf-8", "replace"))]
        self._heard += filter(None, said)
        self.transcript += filter(None, said)
        return " ".join(self._heard)

    def open(self, url: str, words: str) -> None:
        """Load a page, and wait until it shows some words."""
        self.window.open(url)
        self.window.see("main", words)
        self.hear("")

    def press(self, key: str, words: str = "") -> str:
        """Press keys by their names in X11, such as `shift+Tab`, and `hear` what follows."""
        if self.heard:
            self._heard = []
        self.transcript.append(f"[{key}]")
        subprocess.run(["xdotool", "key", *key.split()], env=self.desktop, check=True)
        return self.hear(words)

    def hear(self, words: str) -> str:
        """Wait until Orca has said some words and fallen silent. Return all it said since the last key."""
        wait_for(
            lambda: self.heard and words in self.heard, f"Orca to say {words!r} after {self.transcript[-9:]}"
        )
        said, since = self.heard, monotonic()

        def is_silent() -> bool:
            nonlocal said, since
            if self.heard != said:
                said, since = self.heard, monotonic()
            return monotonic() - since > QUIET_SECONDS

        wait_for(is_silent, "Orca to finish")
        return said

    def go_to(self, words: str, key: str = "Tab") -> str:
        """Press a key until Orca says some words. Return everything that it said on the way."""
        said = []
        for _ in range(PRESSES_MAX):
            said.append(self.press(key))
            if words in said[-1]:
                return " ".join(said)
        raise AssertionError(f"{key} never led to {words!r}: {said}")


@contextmanager
def orca(folder: Path) -> Iterator[Listener]:
    """Start a desktop with Orca and Firefox. It makes no sound, and keeps its files in `folder`."""
    reader, screen = program("orca", "orca"), program("Xvfb", "xvfb")
    bus, launcher = program("dbus-daemon", "dbus-daemon"), "/usr/libexec/at-spi-bus-launcher"
    program("xdotool", "xdotool")
    program(launcher, "at-spi2-core")
    log = folder / "orca.log"
    (folder / "orca-customizations.py").write_text(SETTINGS.format(log=str(log)), "utf-8")
    desktop = {"HOME": str(folder), "XDG_RUNTIME_DIR": str(folder), "LANG": "C.UTF-8", "GDK_BACKEND": "x11"}
    # Without a command for it, Orca starts no speech server, which would outlive the test.
    desktop |= {"GNOME_ACCESSIBILITY": "1", "GSETTINGS_BACKEND": "memory", "SPEECHD_CMD": "/bin/false"}
    with ExitStack() as stack:
        # Orca doesn't start while its user runs another, so the workers take turns.
        fcntl.flock(stack.enter_context(Path(reader).open("rb")), fcntl.LOCK_EX)

        def first_line(*command: str) -> str:
            process = stack.enter_context(running(command, desktop, stdout=subprocess.PIPE))
            assert process.stdout is not None
            return process.stdout.readline().decode().strip()

        size = ["-screen", "0", "1440x1000x24"]
        desktop["DISPLAY"] = ":" + first_line(screen, "-displayfd", "1", "-nolisten", "tcp", *size)
        desktop["DBUS_SESSION_BUS_ADDRESS"] = first_line(bus, "--session", "--nofork", "--print-address")
        stack.enter_context(running([reader, "--user-prefs", str(folder)], desktop))
        wait_for(lambda: log.exists() and "SPEECH OUTPUT" in log.read_text("utf-8"), "Orca to start")
        window = stack.enter_context(firefox(desktop))
        window.resize(1400, 950)
        listener = Listener(window, log, desktop)
        # There's no window manager to give it the keyboard.
        search = ["xdotool", "search", "--sync", "--onlyvisible", "--class", "firefox", "windowfocus"]
        subprocess.run(search, env=listener.desktop, check=True, timeout=60)
        yield listener
