"""Test that `serve --open` starts a browser only where a window can appear."""

import sys

import pytest

from server.hosts.web.process import browser


@pytest.mark.parametrize(
    ("platform", "variable", "opens"),
    [
        ("linux", "DISPLAY", True),
        ("linux", "WAYLAND_DISPLAY", True),
        ("linux", "TERM", False),
        ("darwin", "TERM", True),
        ("darwin", "SSH_CONNECTION", False),
        ("win32", "TERM", True),
    ],
)
def test_it_needs_a_display(monkeypatch, platform, variable, opens):
    started = []
    with monkeypatch.context() as patch:
        patch.setattr(browser.os, "environ", {variable: "set"})
        patch.setattr(browser.subprocess, "Popen", lambda command, **_: started.append(command[-1]))
        patch.setattr(sys, "platform", platform)
        browser.open_browser("http://127.0.0.1:5000/")
    assert started == ["http://127.0.0.1:5000/"] * opens
