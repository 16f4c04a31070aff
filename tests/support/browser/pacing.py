"""Make pages cheap and steady to test: they draw fewer frames, and nothing comes or goes on a timer."""

from __future__ import annotations

import os
import re
from typing import Any

from playwright.sync_api import Browser, BrowserContext

from tests.support.serving import ROOT

SCRIPTS = "".join(path.read_text("utf-8") for path in (ROOT / "static/js").rglob("*.js"))
(TOAST_MS,) = re.findall(r"const TOAST_MS = (\d+);", SCRIPTS)


FEWER_FRAMES = """{
  const [ask, later, cancel] = [requestAnimationFrame, setTimeout, clearTimeout].map((each) => each.bind(window));
  const due = new Map();
  let [lastId, depth, isAsked, timer] = [0, 0, false, 0];
  window.paintNow = (atMs = performance.now()) => {
    for (const [id, each] of [...due]) {
      if (!due.delete(id)) continue;
      depth = each.depth;
      try { each.paint(atMs); } catch (error) { reportError(error); }
    }
    depth = 0;
  };
  const release = () => {
    cancel(timer);
    timer = 0;
    if (isAsked || due.size === 0) return;
    isAsked = true;
    ask((atMs) => { isAsked = false; paintNow(atMs); });
  };
  const playback = new MutationObserver(release);
  window.cancelAnimationFrame = (id) => void due.delete(id);
  window.requestAnimationFrame = (paint) => {
    due.set(++lastId, { paint, depth: depth + 1 });
    const button = document.getElementById('play');
    if (button) playback.observe(button, { attributes: true });
    // A replay would fall behind if its frames were more than 100 ms apart.
    if (depth >= 2) timer ||= later(release, document.body.matches('.past') ? 75 : 130);
    else release();
    return lastId;
  };
}"""
"""JavaScript that slows animation loops to about 7 frames a second, because drawing is most of a test's cost.

The next frame comes at once if playback stops or anything else asks for one, as `Visitor.see` does. `paintNow`
updates the elements without waiting for the browser to draw them."""

NO_TIMERS = f"""{{
  const later = setTimeout.bind(window);
  window.toastTimers = [];
  window.setTimeout = (act, ms, ...rest) => {{
    if (ms !== {TOAST_MS}) return later(act, ms, ...rest);
    const toast = document.querySelector('#toasts > :last-child');
    toastTimers.push(act);
    return later(() => toast?.style.setProperty('pointer-events', 'none'), ms);
  }};
}}"""
"""JavaScript that keeps toasts until a test calls their `toastTimers`, so that a busy machine can't miss one.

When its time is up, a toast only lets clicks through."""

UNSEEN = """{
  window.faint = new CSSStyleSheet();
  faint.replaceSync('html { opacity: 0.0001 }');
  document.adoptedStyleSheets.push(faint);
}"""
"""JavaScript that saves a fifth of the work: Chromium lays out a page this faint, but doesn't rasterise it."""
SEEN = "window.faint?.replaceSync('');"
"""JavaScript that undoes that, for a check of colours or a screenshot."""

KEEP_SOCKET = """{
  const send = WebSocket.prototype.send;
  WebSocket.prototype.send = function (text) {
    window.socket = this;
    send.call(this, text);
  };
}"""
"""JavaScript that lets `Visitor.request` use the page's connection."""


def new_context(browser: Browser, **options: Any) -> BrowserContext:
    """Return a browser context whose pages run these scripts. It takes Playwright's context options."""
    context = browser.new_context(**options)
    context.add_init_script(FEWER_FRAMES + NO_TIMERS + KEEP_SOCKET)
    if "PWDEBUG" not in os.environ:  # With it, a person is watching.
        context.add_init_script(UNSEEN)
    return context
