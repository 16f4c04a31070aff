"""The end of part `page`: how soon the results of a search follow a key, compared with MiniSearch alone.

Seven queries are typed letter by letter, and each key is timed until it's painted. The peer lists only
titles.
"""

from __future__ import annotations

from contextlib import closing
from typing import TYPE_CHECKING

from .browser import SERVE, in_chromium, served
from .measure import percentile
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser

QUERIES = (
    "master slave replicaton", "read your own writes", "how to choose a shard key", "synchronous_commit",
    "leader election timeout", "blockchain",
    "MySQL replication: why is my slave so far behind the master after a large update?",
)  # fmt: skip
WAIT_MS = 120_000

TYPE = """async (queries) => {
  const vendor = document.querySelector("link[as=font]").href;
  const { default: MiniSearch } = await import(new URL("minisearch.js", vendor));
  const { entries } = await (await fetch("search.json")).json();
  const peer = new MiniSearch({ fields: ["title", "names", "within", "text", "words"] });
  peer.addAll(entries.map((entry, id) => ({ ...entry, id })));
  const field = document.querySelector(".palette input"), list = document.querySelector(".found");
  const sides = {
    ours(text) {
      field.value = text;
      field.dispatchEvent(new Event("input"));
    },
    peer(text) {
      const found = peer.search(text, { prefix: true, fuzzy: 0.2 }).slice(0, 20);
      list.replaceChildren(...found.map(({ id }) => new Option(entries[id].title)));
    },
  };
  const painted = () => new Promise((go) => requestAnimationFrame(() => setTimeout(go)));
  const times = { ours: [], peer: [] };
  for (const query of queries)
    for (let length = 1; length <= query.length; length++)
      for (const [side, type] of Object.entries(sides)) {
        const began = performance.now();
        type(query.slice(0, length));
        await painted();
        times[side].push(performance.now() - began);
      }
  return times;
}"""
"""Types letter by letter, and times each key until it's painted. The peer lists titles for the same keys."""
SIZE = """() => performance.getEntriesByType("resource")
  .reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0)"""
"""Adds up everything that has loaded since the box was opened."""


def find() -> list[Row]:
    """Measure the keys, and what the first search loads."""

    def measure(browser: Browser) -> list[Row]:
        with served(*SERVE) as server, closing(browser.new_context()) as context:
            page = context.new_page()
            page.goto(f"{server}/lessons", wait_until="networkidle")
            page.evaluate("performance.clearResourceTimings()")
            page.get_by_role("button", name="Search", exact=True).click()
            page.get_by_role("dialog").get_by_role("searchbox").fill("fsync")
            page.locator(".found a").first.wait_for(timeout=WAIT_MS)
            size_bytes, times = page.evaluate(SIZE), page.evaluate(TYPE, list(QUERIES))
        ours, peer = percentile(times["ours"], 95), percentile(times["peer"], 95)
        cells = f"{ours:.0f} ms", f"{peer:.0f} ms, MiniSearch alone", ours / peer
        return [
            Row("page: key to search results, p95", *cells),
            Row("page: … loaded by the first search", f"{size_bytes / 1000:.0f} KB"),
        ]

    return in_chromium("page", measure)
