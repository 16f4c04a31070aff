/** The chart of what clients got. */
import assert from "node:assert/strict";
import test from "node:test";

import "./drawing.js";

const { Plot } = await import("../../static/js/diagram/charts/chart.js");
const { CostRows } = await import("../../static/js/diagram/charts/cost-rows.js");
const { costDrawing, FIGURES, shownFigures, upToNow } =
  await import("../../static/js/diagram/charts/costs.js");

const TOTAL = { wait_us: 0, stopped_us: 0, lost: 0, stale: 0, reads: 0, failed: 0 };

/** Paint four seconds, with an axis up to 400 ms. Return a function that gives the rectangles of a class. */
function painted(bins, more = {}) {
  const costs = { bins, periods: {}, faults: [], stops: [], total: TOTAL, ...more };
  const drawing = costDrawing(costs, 0, 4e6, { topUs: 400_000 });
  const plot = new Plot(drawing, { width: 800, height: 300, em: 12 });
  drawing.paint(plot);
  const rounded = (value) => Math.round(value * 100) / 100;
  const across = (x) => rounded((4 * (x - plot.left)) / (plot.right - plot.left));
  const up = (y) => Math.abs(Math.round((400 * (plot.bottom - y)) / (plot.bottom - plot.top)));
  return (name) =>
    [...plot.paths.get(name).matchAll(/M([\d.]+),([\d.]+)h([\d.]+)v([\d.]+)/g)]
      .map((found) => found.slice(1).map(Number))
      .map(([x, y, width, height]) => ({
        middleSeconds: across(x + width / 2),
        spanSeconds: [across(x), across(x + width)],
        spanMs: [up(y + height), up(y)],
      }));
}

test("a bar stands at its write's moment, and is as tall as its wait", () => {
  const bins = [50, 400, 200].map((ms, place) => ({ at_us: (place + 1) * 1e6, ok: 1, wait_us: ms * 1000 }));
  assert.deepEqual(
    painted(bins)("waits").map(({ middleSeconds, spanMs }) => [middleSeconds, ...spanMs]),
    [
      [1, 0, 50],
      [2, 0, 400],
      [3, 0, 200],
    ],
  );
});

test("the modes' rows share one scale", () => {
  globalThis.ResizeObserver ??= class {
    observe() {}
  };
  const runs = [100, 400].map((ms) => {
    const bins = [{ at_us: 1e6, ok: 1, wait_us: ms * 1000 }];
    return { name: "", about: "", costs: { bins, periods: {}, faults: [], stops: [], total: TOTAL } };
  });
  const table = new CostRows();
  table.draw(runs, 0, 4e6);
  const [short, tall] = [...table.root.querySelectorAll("path.waits")].map((bar) =>
    Number(bar.getAttribute("d").match(/v([\d.]+)/)[1]),
  );
  assert.equal(Math.round(tall / short), 4);
});

test("a loss, a stale read, a stop, a fault and a fallback stand where they happened", () => {
  const bins = [
    { at_us: 1e6, ok: 1, wait_us: 1000, lost: 1 },
    { at_us: 3e6, stale: 1 },
  ];
  const rectangles = painted(bins, {
    stops: [{ from_us: 1e6, until_us: 2.5e6 }],
    faults: [{ kind: "down", label: "A down", from_us: 2e6, until_us: null }],
    fallbacks: [{ label: "fell back to async", from_us: 3e6, until_us: null }],
  });
  assert.equal(rectangles("lost")[0].middleSeconds, 1);
  assert.equal(rectangles("stale")[0].middleSeconds, 3);
  assert.deepEqual(rectangles("stop")[0].spanSeconds, [1, 2.5]);
  assert.deepEqual(rectangles("fault-span down")[0].spanSeconds, [2, 4]);
  assert.deepEqual(rectangles("fallback")[0].spanSeconds, [3, 4]);
});

test("the timeline of an hour merges its bins, and keeps its loss and its stop in sight", () => {
  const merged = Array.from({ length: 280 }, (_, place) => ({
    at_us: place * 12.8e6,
    ok: 60,
    wait_us: 50_000,
  }));
  const costs = {
    merged: { width_us: 12.8e6, bins: [...merged, { at_us: 700e6, ok: 2, lost: 2, wait_us: 50_000 }] },
    bins: Array.from({ length: 160 }, (_, place) => ({
      at_us: 3584e6 + place * 1e5,
      ok: 1,
      wait_us: 50_000,
    })),
    periods: { 0: { from_us: 0, mode: "Async", healthy_wait_us: 50_000 } },
    faults: [],
    stops: [{ from_us: 701e6, until_us: 704e6 }],
    total: TOTAL,
  };
  const drawing = costDrawing(costs, 0, 3600e6, { topUs: 400_000, isTimeline: true });
  const plot = new Plot(drawing, { width: 360, height: 60, em: 11 });
  const [stop, loss] = drawing.paint(plot).filter(({ isMajor }) => isMajor);
  const widths = (name) => [...plot.paths.get(name).matchAll(/h([\d.]+)/g)].map((found) => Number(found[1]));
  assert.ok(widths("waits").length <= 120);
  assert.ok(["waits", "lost", "stop"].flatMap(widths).every((width) => width > 2));
  assert.deepEqual([stop.x, loss.x, loss.flag.text], [702.5e6, 700e6, "2 lost"]);
  assert.deepEqual(plot.labels.map(({ text }) => text).sort(), ["2 lost", "50 ms", "Async"]);
});

test("a stop that goes on is drawn up to now, without waiting for an event", () => {
  const unanswered = { from_us: 1e6, until_us: 3e6 };
  assert.deepEqual(upToNow({ unanswered, stops: [] }, 3e6).stops, []);
  for (const stops of [[], [{ from_us: 1e6, until_us: 4e6 }]])
    assert.deepEqual(upToNow({ unanswered, stops }, 9e6).stops, [{ from_us: 1e6, until_us: 9e6 }]);
});

test("an axis has a tick at its top, however tall the chart is", () => {
  for (let height = 50; height < 400; height += 7)
    for (const top of [7, 62, 130, 540]) {
      const [x, y] = [1, top].map((end) => ({ domain: [0, end], format: String }));
      const plot = new Plot({ x: { ...x, isHidden: true }, y }, { width: 400, height, em: 11 });
      assert.equal(plot.labels.at(-1).text, String(plot.y.domain()[1]), `${top} in ${height} px`);
    }
});

test("a wait is only called healthy beside the wait in a fault", () => {
  const waits = (more) =>
    shownFigures([{ ...TOTAL, ...more }])
      .filter(({ name }) => name.endsWith("wait"))
      .map(({ title, text }) => `${title} ${text({ ...TOTAL, ...more })}`);
  assert.deepEqual(waits({ healthy_wait_us: 2000 }), ["Usual wait 2 ms"]);
  assert.deepEqual(waits({ fault_wait_us: 3000 }), ["Healthy wait –", "Wait in a fault 3 ms"]);
});

test("the slow writes get a figure if they tell against the usual wait", () => {
  const slow = (...modes) => {
    const totals = modes.map(([healthy_wait_us, p95_wait_us]) => ({
      ...TOTAL,
      healthy_wait_us,
      p95_wait_us,
    }));
    const figure = shownFigures(totals).find(({ name }) => name === "slow-wait");
    return figure && totals.map(figure.text);
  };
  assert.deepEqual(slow([480e3, 600e3], [350e3, 1100e3]), ["600 ms", "1.1 s"]);
  assert.equal(slow([480e3, 1100e3], [350e3, 600e3]), undefined);
  assert.equal(slow([480e3, 600e3], [470e3, 610e3]), undefined);
});

test("a wait without an OK is never a time", () => {
  const waits = (more) => FIGURES.slice(1, 3).map(({ text }) => text({ ...TOTAL, ...more }));
  assert.deepEqual(waits({ healthy_wait_us: 2000 }), ["2 ms", "–"]);
  assert.deepEqual(waits({ healthy_wait_us: null, ok: 3, fault_wait_us: null, stopped_us: 3e6 }), [
    "few OKs",
    "no OK",
  ]);
  assert.equal(waits({ fault_wait_us: null, fault_ok: 14, stopped_us: 3e6 })[1], "few OKs");
});

test("a merged bar is as tall as its longest wait", () => {
  const bins = [400, 50, 50].map((ms, place) => ({ at_us: 64e6 + place * 1e5, ok: 1, wait_us: ms * 1000 }));
  const costs = { bins, periods: {}, faults: [], stops: [], total: TOTAL };
  const drawing = costDrawing(costs, 0, 600e6, { topUs: 400_000, isTimeline: true });
  const plot = new Plot(drawing, { width: 800, height: 100, em: 12 });
  drawing.paint(plot);
  const heights = [...plot.paths.get("waits").matchAll(/v([\d.]+)/g)].map(([, height]) => Math.round(height));
  assert.deepEqual(heights, [Math.round(plot.bottom - plot.top)]);
});
