"""Part `pdf`: how soon the wall shows the next page of a PDF, compared with pdf.js drawing it on demand.

The presses are at least half a second apart, on a wall of 1920 × 1080. Each page has text, a chart and a
photo.
"""

from __future__ import annotations

from contextlib import closing
from typing import TYPE_CHECKING

from .browser import SERVE, in_chromium, served
from .measure import percentile
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser

PAGES = 100
MILLISECONDS_MAX = 100
WAIT_MS = 120_000

WRITE = """async (pages) => {
  const photo = Object.assign(document.createElement("canvas"), { width: 1200, height: 800 });
  const pen = photo.getContext("2d");
  let html = "<style>@page { size: 1280px 720px; margin: 40px } body { font: 22px serif }</style>";
  let seed = 1;
  const random = () => (seed = (seed * 16807) % 2147483647) / 2147483647;
  for (let page = 1; page <= pages; page++) {
    for (let spot = 0; spot < 2000; spot++) {
      pen.fillStyle = `hsl(${360 * random()} 60% 50% / 0.5)`;
      pen.fillRect(1200 * random(), 800 * random(), 60 * random(), 60 * random());
    }
    const dot = () => `<circle cx="${1200 * random()}" cy="${160 * random()}" r="4" fill="teal"/>`;
    html += `<section style="break-after: page"><h1>Slide ${page}</h1>
      <img src="${photo.toDataURL("image/jpeg", 0.8)}" width="540" style="float: right">
      <ul>${"<li>A follower applies the leader's log in the same order.".repeat(12)}</ul>
      <svg width="1200" height="160">${Array.from({ length: 300 }, dot).join("")}</svg></section>`;
  }
  document.body.innerHTML = html;
  await Promise.all([...document.images].map((image) => image.decode()));
}"""
"""Fills a blank page with slides. Each has twelve lines, a chart of 300 dots and a photo of its own."""

TURN = """async (pages) => {
  const folder = new URL("pdf/", document.querySelector("link[as=font]").href);
  const pdfjs = await import(new URL("pdf.js", folder));
  const data = await document.getElementById("peer").files[0].arrayBuffer();
  const pdf = await pdfjs.getDocument({ data, useWasm: false }).promise;
  const wall = document.querySelector(".wall"), canvas = document.createElement("canvas");
  Object.assign(canvas.style, { position: "fixed", inset: 0, zIndex: 9 });
  const painted = () => new Promise((go) => requestAnimationFrame(() => setTimeout(go)));
  const sides = {
    ours: (number) => new Promise((resolve) => {
      const observer = new MutationObserver(() => {
        if (wall.dataset.slide !== `page-${number}` || wall.ariaBusy) return;
        observer.disconnect();
        resolve();
      });
      observer.observe(wall, { attributes: true });
      dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown" }));
    }),
    async peer(number) {
      const page = await pdf.getPage(number);
      const viewport = page.getViewport({ scale: innerWidth / page.getViewport({ scale: 1 }).width });
      document.body.append(Object.assign(canvas, { width: viewport.width, height: viewport.height }));
      await page.render({ canvas, viewport }).promise;
      page.cleanup();
    },
  };
  const times = { ours: [], peer: [] };
  for (let number = 2; number <= pages; number++)
    for (const [side, turn] of Object.entries(sides)) {
      const began = performance.now();
      await turn(number);
      await painted();
      times[side].push(performance.now() - began);
      canvas.remove();
      if (wall.querySelector("canvas").hidden) throw new Error(`Page ${number} wasn't drawn.`);
      // A lecturer stays on a page, and the wall draws ahead meanwhile.
      await new Promise((go) => setTimeout(go, side === "ours" ? 500 : 50));
    }
  return times;
}"""
"""Turns every page, and times each from the key until it's painted."""
ADD_INPUT = """document.body.append(
  Object.assign(document.createElement("input"), { type: "file", id: "peer", hidden: true }))"""


def turn() -> list[Row]:
    """Open a PDF in the editor, and press *Next* through it on a wall of 1920 × 1080."""

    def measure(browser: Browser) -> list[Row]:
        with served(*SERVE) as server, closing(browser.new_context()) as context:
            context.set_default_timeout(WAIT_MS)
            page = context.new_page()
            page.evaluate(WRITE, PAGES)
            content = page.pdf(prefer_css_page_size=True)
            file = {"name": "slides.pdf", "mimeType": "application/pdf", "buffer": content}
            page.set_viewport_size({"width": 1920, "height": 1080})
            page.goto(f"{server}/teach/new")
            with page.expect_file_chooser() as chooser:
                page.get_by_role("button", name="Open a PDF").click()
            chooser.value.set_files(file)  # type: ignore[arg-type]
            page.get_by_role("button", name=f"slides.pdf, pages 1–{PAGES}").wait_for()
            page.get_by_role("button", name="Start", exact=True).click()
            page.locator("#wall canvas").wait_for()
            page.evaluate(ADD_INPUT)
            page.locator("#peer").set_input_files(file)  # type: ignore[arg-type]
            times = page.evaluate(TURN, PAGES)
        ours, peer = percentile(times["ours"], 95), percentile(times["peer"], 95)
        cells = f"{ours:.0f} ms", f"{peer:.0f} ms, pdf.js alone", ours / peer
        what, target = f"pdf: key to the next of {PAGES} pages, p95", f"< {MILLISECONDS_MAX} ms"
        return [Row(what, *cells, target, ours < MILLISECONDS_MAX)]

    return in_chromium("pdf", measure)
