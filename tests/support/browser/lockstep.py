"""A page and its server in lockstep: time passes on both only when a test says so, and nothing times out.

Every press meets a page that shows all that the server has done, so no frame can race it."""

from __future__ import annotations

import re
from typing import Any

from playwright.sync_api import Page, Request, Response

from tests.support.browser.learner import LONG_MS
from tests.support.browser.visitor import until
from tests.support.browser.walker import INTERNAL
from tests.support.serving import Server

TIMERS = """{
  const [later, cancel, nextFrame] = [setTimeout, clearTimeout, requestAnimationFrame].map((each) => each.bind(window));
  const [timers, paints] = [new Map(), new Map()];
  // Longer timers give up on the server, or take a message away before it's read.
  const LONG_MS = 7000;
  let [nowMs, lastId] = [0, 1e6];
  const lockstep = (window.lockstep = { pending: new Set(), begun: 0 });
  lockstep.begin = (work) => (lockstep.begun++, lockstep.pending.add(work), work);
  lockstep.nextTask = (ms) => new Promise((done) => later(done, ms));
  performance.now = () => nowMs;
  window.setTimeout = (act, ms = 0, ...rest) => {
    if (ms <= 0) {
      const id = lockstep.begin(later(() => (lockstep.pending.delete(id), act(...rest))));
      return id;
    }
    if (ms < LONG_MS) timers.set(lastId + 1, { act: () => act(...rest), atMs: nowMs + ms });
    return ++lastId;
  };
  window.setInterval = (act, everyMs) => (timers.set(++lastId, { act, atMs: nowMs + everyMs, everyMs }), lastId);
  window.clearTimeout = window.clearInterval = (id) => (timers.delete(id), lockstep.pending.delete(id), cancel(id));
  window.requestAnimationFrame = (paint) => (paints.set(++lastId, paint), lastId);
  window.cancelAnimationFrame = (id) => void paints.delete(id);
  const call = (act) => { try { act(nowMs); } catch (error) { reportError(error); } };
  lockstep.paint = async () => {
    for (const [id, paint] of [...paints]) if (paints.delete(id)) call(paint);
    await new Promise(nextFrame);
    await lockstep.nextTask();  // The browser reports new sizes after a frame's callbacks.
  };
  lockstep.fireTimers = (ms) => {
    nowMs += ms;
    for (const [id, timer] of [...timers].sort(([, a], [, b]) => a.atMs - b.atMs)) {
      if (timer.atMs > nowMs || !timers.delete(id)) continue;
      if (timer.everyMs) timers.set(id, { ...timer, atMs: nowMs + timer.everyMs });
      call(timer.act);
    }
  };
}"""
"""JavaScript that takes over the page's timers and animation frames."""

REQUESTS = r"""{
  const [{ pending, begin }, sockets, get] = [lockstep, new Map(), fetch];
  let lastId = 1e6;  // The page counts its own from 0.
  lockstep.refusals = [];
  const note = (to, answer) => answer?.error && lockstep.refusals.push({ to, says: answer.error.says });
  window.fetch = async (address, options) => {
    const work = begin({ address });
    try {
      const response = await get(address, options);
      note(new URL(response.url).pathname, await response.clone().json().catch(() => null));
      return response;
    } finally {
      pending.delete(work);
    }
  };
  window.WebSocket = class extends WebSocket {
    #asked = new Map();
    #joining = begin({});
    constructor(...all) {
      super(...all);
      this.addEventListener('message', ({ data }) => this.#hear(data));
      this.addEventListener('close', () => this.#forget());
    }
    #hear(text) {
      const [, kind, namespace = '', id, json] = /^4(\d)(\/\w+,)?(\d*)(.*)/s.exec(text) ?? [];
      if (kind === '0') sockets.set(this, namespace);
      if (kind === '2') lockstep.begun++, pending.delete(this.#joining);
      const work = kind === '3' && this.#asked.get(id);
      if (!work) return;
      note(work.to, JSON.parse(json)[0]);
      pending.delete(work);
    }
    #forget() {
      sockets.delete(this);
      for (const work of [this.#joining, ...this.#asked.values()]) pending.delete(work);
    }
    send(text) {
      const [, id, to] = /^42(?:\/\w+,)?(\d+)\["([^"]+)/.exec(text) ?? [];
      if (id) this.#asked.set(id, begin({ to }));
      if (text.startsWith('41')) this.#forget();
      super.send(text);
    }
  };
  const answers = async () => {
    const endMs = Date.now() + 300_000;
    do await lockstep.nextTask(pending.size > 0 ? 10 : 0);
    while (pending.size > 0 && Date.now() < endMs);
    if (pending.size > 0) throw new Error(`No answer to ${JSON.stringify([...pending])}`);
  };
  const send = ([socket, namespace], ...event) => socket.send(`42${namespace}${++lastId}${JSON.stringify(event)}`);
  lockstep.request = (name, payload) => (send([...sockets][0], name, payload), answers());
  lockstep.settle = async () => {
    for (let before; before !== lockstep.begun; ) {
      await answers();
      for (const each of sockets) send(each, 'pass-time', 0);
      before = lockstep.begun;
      await answers();
      if (before === lockstep.begun) await lockstep.paint();
    }
  };
  lockstep.passTime = async (seconds) => {
    if (sockets.size > 0) await lockstep.request('pass-time', seconds);
    lockstep.fireTimers(1000 * seconds);
  };
  navigation.addEventListener('navigate', (event) => {
    if (event.destination.sameDocument || !event.cancelable) return;
    event.preventDefault();
    if (event.downloadRequest === null && !event.formData) lockstep.destination = event.destination.url;
  });
  window.open = window.print = () => null;
}"""
"""JavaScript that knows which requests are open and which were refused, and keeps the page from leaving."""

REPORT = """() => ({
  refusals: lockstep.refusals.splice(0),
  alerts: [...document.querySelectorAll('#toasts > [data-tone=bad] > p')].map((each) => each.textContent),
  text: document.body.innerText,
})"""
KIND = "document.body.dataset.page"
UNPROMPTED = ("share",)
"""The requests that a page sends ahead of a press. If one is refused, the page disables its button."""
MODELLED = re.compile("adds no node while it can't reach")
"""Matches the refusals that are a real system's own answer, which a visitor is meant to see."""
OPTION_NONE = re.compile(r"(?<=\d )None(?=\. )")
"""Matches the word in a vote's option, such as "1 None. All got their OK.", where it isn't Python's."""


def manual_server() -> Server:
    """Return a server whose time passes only when a page in lockstep says so."""
    return Server(env={"FIXED_LESSONS": "1"}, program=("-m", "tests.support.browser.manual_clock"))


class Lockstep:
    """A page of a `manual_server`, and all that has gone wrong on it."""

    def __init__(self, page: Page, server: Server) -> None:
        self.page = page
        self._server = server
        self._loading: set[Request] = set()
        self._requests_count = 0
        self._errors: list[str] = []
        self._logged_count = len(server.errors)
        page.add_init_script(TIMERS + REQUESTS)
        page.on("request", self._begin)
        page.on("requestfinished", lambda request: self._loading.discard(request))
        page.on("requestfailed", lambda request: self._loading.discard(request))
        page.on("response", self._check_status)
        page.on("pageerror", lambda error: self._errors.append(f"script error: {error.stack or error}"))
        page.on("filechooser", lambda chooser: None)  # With a listener, the browser opens no window.

    def _begin(self, request: Request) -> None:
        self._loading.add(request)
        self._requests_count += 1

    def _check_status(self, response: Response) -> None:
        if response.status >= 400:
            self._errors.append(f"HTTP {response.status}: {response.url}")

    def open(self, address: str) -> None:
        """Open a page, and wait until it has all that it asks for."""
        self._loading.clear()
        self.page.goto(address)
        self.settle()

    def request(self, name: str, **payload: object) -> None:
        """Send a request to the page's room, and wait for its answer."""
        self.page.evaluate("([name, payload]) => lockstep.request(name, payload)", [name, payload])

    def pass_time(self, seconds: float) -> None:
        """Let some seconds pass on the server and on the page, and wait for all that follows."""
        self.page.evaluate("(seconds) => lockstep.passTime(seconds)", seconds)
        self.settle()

    def settle(self) -> None:
        """Wait until every request is answered and drawn, and no further one has followed."""
        count, destination = -1, None
        while count != self._requests_count:
            until(self.page, lambda: not self._loading, LONG_MS)
            count = self._requests_count
            destination = self.page.evaluate("lockstep.settle().then(() => lockstep.destination)")
        if destination is not None:
            self._follow(destination)

    def _follow(self, destination: str) -> None:
        """Open the page that a press leads to. Come back from one of another kind."""
        here, kind = self.page.url, self.page.evaluate(KIND)
        self._errors = self.faults()
        self.open(destination)
        if self.page.evaluate(KIND) != kind:
            self._errors = self.faults()
            self.open(here)

    def faults(self) -> list[str]:
        """Return what has gone wrong since the last call, and the faults that the page still shows."""
        report: dict[str, Any] = self.page.evaluate(REPORT)
        refusals = [
            f"{each['to']} was refused: {each['says']}"
            for each in report["refusals"]
            if each["to"] not in UNPROMPTED or INTERNAL.match(each["says"])
        ]
        logged = self._server.errors[self._logged_count :]
        self._logged_count += len(logged)
        errors, self._errors = self._errors, []
        refusals += [f"the page warns: {each}" for each in report["alerts"]]
        lines = OPTION_NONE.sub("", report["text"]).splitlines()
        return [
            *errors,
            *(each for each in refusals if not MODELLED.search(each)),
            *(f"the page shows: {each}" for each in lines if INTERNAL.match(each)),
            *(f"the server logged: {each.rstrip()}" for each in logged),
        ]
