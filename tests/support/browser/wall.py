"""Drive a lecture's wall as a clicker does, and measure what the back row would see."""

from __future__ import annotations

import math

from playwright.sync_api import Page, expect

from tests.support.browser.learner import LONG_MS

FAULTS = """() => {
  const wall = document.querySelector(".wall");
  const frame = wall.getBoundingClientRect();
  const scale = frame.width / 1920;
  const faults = [];
  const isInside = (inner, outer) => ["left", "top"].every((side) => inner[side] >= outer[side] - 2 * scale)
    && ["right", "bottom"].every((side) => inner[side] <= outer[side] + 2 * scale);
  // Chromium takes text in an SVG group with `display: none` for visible.
  const isDisplayed = (each) => each === wall || (getComputedStyle(each).display !== "none" && isDisplayed(each.parentElement));
  const isSeen = (each) => each.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && isDisplayed(each);
  if (!isInside(frame, new DOMRect(0, 0, innerWidth, innerHeight))) faults.push("the wall is larger than the window");
  const keys = document.getElementById("keys").getBoundingClientRect();
  const lines = [];
  const walker = document.createTreeWalker(wall, NodeFilter.SHOW_TEXT);
  for (let node; (node = walker.nextNode()); ) {
    const element = node.parentElement;
    const text = `${node.data.trim().slice(0, 40)} (${element.closest("[class]").classList})`;
    if (node.data.trim() === "" || !isSeen(element) || element.closest(".hidden, title, desc")) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    const boxes = [...range.getClientRects()].filter(({ width }) => width > 0);
    // A heading without height is only for screen readers.
    if (boxes.length === 0 || (element.offsetHeight === 0 && getComputedStyle(element).overflow === "clip")) continue;
    const matrix = element.getScreenCTM?.();
    let block = element;
    while (!matrix && getComputedStyle(block).display.match(/^(inline|contents)$/)) block = block.parentElement;
    const zoom = matrix ? Math.hypot(matrix.a, matrix.b) : block.getBoundingClientRect().width / block.offsetWidth;
    const size = (parseFloat(getComputedStyle(element).fontSize) * zoom) / scale;
    if (size < 27.5) faults.push(`too small (${size.toFixed(0)} px): ${text}`);
    const holder = element.closest(".drag-track, .wall-picture, .wall-live, .wall-options li, .wall").getBoundingClientRect();
    for (const { left, top, width, height } of boxes) {
      // A line's box is higher than its letters.
      const box = new DOMRect(left, top + height * 0.2, width, height * 0.6);
      if (!isInside(box, holder) || !isInside(box, frame)) faults.push(`cropped: ${text}`);
      if (box.bottom > keys.top) faults.push(`under the buttons: ${text}`);
      lines.push({ node, text, box });
    }
  }
  const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 3 * scale
    && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3 * scale;
  // A message passes in front of a vote's mark, the shards' map or the cell that awaits it, and a write in front of the node whose stack it drops into.
  const passes = ({ node: one }, { node: other }) => !other.parentElement.closest(".message")
    && one.parentElement.closest(other.parentElement.matches(".sign, .cell.due .label, .map-part text") ? ".message" : "[data-stacked] .message:is(.entry, .ok, .reply, .fetch)");
  lines.forEach((one, place) => {
    const other = lines.slice(place + 1).find((each) => each.node !== one.node && overlap(each.box, one.box) && !passes(one, each) && !passes(each, one));
    if (other) faults.push(`overlapping: ${one.text} | ${other.text}`);
  });
  for (const shape of [...wall.querySelectorAll(".message :is(.pill, .dot)")].filter(isSeen)) {
    const covered = lines.find(({ node, box }) => node.parentElement.matches(".tag, .tag *") && overlap(box, shape.getBoundingClientRect()));
    if (covered) faults.push(`under a message: ${covered.text}`);
  }
  for (const ring of [...wall.querySelectorAll("rect.emphasis:not(.glow, .edge)")].filter(isSeen)) {
    const length = ring.getTotalLength();
    const points = Array.from({ length: 200 }, (_, step) =>
      ring.getPointAtLength((length * step) / 200).matrixTransform(ring.getScreenCTM()));
    const crossed = lines.find(({ node, box }) => !node.parentElement.closest(".message, .hub, .tag")
      && points.some(({ x, y }) => x > box.left && x < box.right && y > box.top && y < box.bottom));
    if (crossed) faults.push(`crossed by a ring: ${crossed.text}`);
  }
  const styleOf = (selector) => getComputedStyle(wall.querySelector(selector) ?? wall);
  const isWeaker = (one, other, zoom = 1) => zoom * parseFloat(one.fontSize) < parseFloat(other.fontSize) || one.color !== other.color;
  const [premise, options] = [".wall-premise", ".wall-options:not(:empty)"].map(styleOf);
  if (wall.querySelector(".wall-premise:not([hidden])") && isWeaker(premise, options)) faults.push("the premise is smaller or paler than the options");
  if (isWeaker(styleOf(".take-note"), getComputedStyle(wall), 2.34)) faults.push("the systems' notes are smaller or paler than the wall's text");
  if (lines.length === 0) faults.push("nothing is shown");
  if (wall.querySelector("[data-missing]")) faults.push("the picture is missing");
  return [...new Set(faults)];
}"""
"""JavaScript that lists every text on the wall that's cropped, covered, crossed by a ring or too small."""

CIRCLES = """() => {
  const wall = document.querySelector(".wall");
  const frame = wall.getBoundingClientRect();
  const circles = [...wall.querySelectorAll(".wall-picture svg:not([data-part=rows]) .node .body")]
    .map((body) => [body.closest(".node").dataset.id, body.getBoundingClientRect()])
    .filter(([, { width }]) => width > 0);
  const shards = [".map-part", ".machine-back"].map((name) => wall.querySelectorAll(`.wall-picture ${name}`).length);
  const regions = [...wall.querySelectorAll(".wall-picture .regions > * > rect:first-child")].map((each) => each.getAttribute("width"));
  return Object.fromEntries(circles.map(([id, { x, y, width }]) =>
    [[id, wall.dataset.layout, shards, ...regions].join(" "), [x - frame.x, y - frame.y, width].map((length) => Math.round((length * 1920) / frame.width))]));
}"""
"""JavaScript that returns the left, top and width of each node's circle, in the wall's own pixels.

A node's key changes with the slide's layout, the shards, whether nodes hold several of them, and the regions, because those may move it."""

FROZEN = """{
  const ask = requestAnimationFrame;
  window.requestAnimationFrame = (paint) => ask((atMs) => paint(window.plays ? atMs : 0));
}"""
"""JavaScript that holds each run at its first frame until `plays` is set, so that only presses move the wall."""
HEARS_END = """window.WebSocket = class extends WebSocket {
  constructor(...given) {
    super(...given);
    this.addEventListener("message", ({ data }) => (window.isIgnored ||= data.includes('"ignored":true')));
  }
}"""
"""JavaScript that notes when the hall ignores a press, as it does on the last slide."""
POSITION = """() => {
  if (window.isIgnored) return "ignored";
  const { ariaBusy, dataset: { slide, phase, itemsLeft } } = document.querySelector(".wall") ?? { dataset: {} };
  return ariaBusy || !slide ? null : `${itemsLeft} ${slide} ${phase}`;
}"""
FILLS = "(width) => Math.abs(document.querySelector('.wall').getBoundingClientRect().width - width) < 1"
SIZES = ((1280, 720), (1920, 1080))


class Projector:
    """A wall in a window of its own."""

    def __init__(self, page: Page, address: str) -> None:
        self.page = page
        self.wall = page.locator(".wall")
        page.add_init_script(FROZEN + HEARS_END)
        page.goto(address)
        self.position = ""
        """The slide and its phase, or `ignored` once a press has led nowhere."""
        self._circles: dict[str, list[int]] = {}
        self.follow()

    def follow(self) -> None:
        """Wait until the wall has drawn another slide or phase."""
        changed = f"(before) => {{ const now = ({POSITION})(); return now !== before && now; }}"
        self.position = self.page.wait_for_function(
            changed, arg=self.position, polling=10, timeout=LONG_MS
        ).json_value()

    def press(self, key: str = "PageDown") -> None:
        """Press a key that changes the slide or its phase."""
        self.page.keyboard.press(key)
        self.follow()

    def pick(self, option: int) -> None:
        """Enter the hall's answer."""
        self.page.keyboard.press(str(option))
        expect(self.page.locator(".wall-options li").nth(option - 1)).to_have_attribute("data-picked", "")

    def data(self, name: str) -> str:
        """Return the wall's `slide`, `kind`, `phase` or `items-left`."""
        return self.wall.get_attribute(f"data-{name}") or ""

    def moves(self) -> list[str]:
        """Return the nodes that have another place or size than at the last call, unless the cluster changed."""
        before, now = self._circles, self.page.evaluate(CIRCLES)
        self._circles = now
        return [
            f"{self.data('slide')}: {node} moved from {before[node]} to {now[node]}"
            for node in (now if now.keys() == before.keys() else ())
            if math.dist(before[node], now[node]) > 2
        ]

    def faults(self) -> list[str]:
        """Return what's cropped, overlapping or too small, in both sizes of window."""
        found: dict[str, None] = {}
        width = (self.page.viewport_size or {"width": 0})["width"]
        for size in sorted(SIZES, key=lambda size: size[0] != width):
            if size[0] != width:
                self.page.set_viewport_size({"width": size[0], "height": size[1]})
                self.page.wait_for_function(FILLS, arg=size[0], polling=10)
            found |= dict.fromkeys(self.page.evaluate(FAULTS))
        return [f"{self.data('slide')}: {fault}" for fault in found]
