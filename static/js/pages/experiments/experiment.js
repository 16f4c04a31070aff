/** The page of an experiment: the learner draws a curve, then the server measures it, one run at a time. */
import { address, request } from "../../core/connection.js";
import { byId, make, offerTheme, saveFile, setText } from "../../core/dom.js";
import { offerPalette } from "../../header/palette-key.js";
import { rasterize, standalone } from "../../panels/sharing/snapshot.js";
import { amount, isNumeric, widestGap } from "./curves.js";
import { Plot } from "./plot.js";

/** A prediction is close if it never misses by more than this share of the chart's height. */
const CLOSE_SHARE = 0.08;
const NO_ANSWER = "The server isn’t responding. Try again in a moment.";
const ACTIONS = { drawing: "Run it", running: "Cancel", stopped: "Continue", done: "Draw again" };

const { name, outline } = byId("main").dataset;
/** @type {{ title: string, axis: string, label: string, values: (string | number)[], top: number, runs: number, metrics: import("./curves.js").Metric[] }} */
const { title, axis, label, values, top, runs, metrics } = JSON.parse(outline ?? "");
const [asked] = metrics;

/** @type {keyof typeof ACTIONS} */
let phase = "drawing";
let metric = asked;
/** @type {Omit<SweepReport, "ok">} */
let report = { runs: 0, points: [], links: [] };
/** The first point over all seeds. It's measured before the others, so it never moves. @type {SweepPoint["measured"] | null} */
let given = null;
/** The learner's curve. Its first point stays null, because that one is given. @type {import("./curves.js").Curve} */
let guesses = values.map(() => null);
/** The reason why the last action didn't work. */
let problem = "";
let asking = new AbortController();

const plot = new Plot(byId("plot"), values, axis, (curve) => {
  guesses = [null, ...curve.slice(1)];
  problem = "";
  render();
});
const hasDrawn = () => guesses.some((guess) => guess !== null);
/** Return what has been measured of a metric at each point. @param {import("./curves.js").Metric} metric */
const spreads = ({ name }) =>
  values.map((_, index) => (index === 0 ? given : report.points[index]?.measured)?.[name] ?? null);
const means = () => spreads(asked).map((spread) => spread?.mean ?? null);
const id = encodeURIComponent(name ?? "");
/** @template {string} E @param {E} ending @param {number} count @returns {`experiments/${string}/results.${E}?runs=${number}`} */
const resultsPath = (ending, count) => `experiments/${id}/results.${ending}?runs=${count}`;

/** Enter a phase, and stop asking for the runs of the last one. @param {keyof typeof ACTIONS} next */
function enter(next) {
  asking.abort();
  asking = new AbortController();
  phase = next;
  problem = "";
  render();
}

/** Ask for the given point, then for one run after another until there are `count`, or until the phase ends. @param {number} count */
async function measure(count) {
  const { signal } = asking;
  while (given === null || report.runs < count) {
    /** @type {SweepGiven | SweepReport | Refused | null} */
    const answer = await request(
      given === null ? `experiments/${id}/given.json` : resultsPath("json", report.runs + 1),
      { signal },
    )
      .then((response) => response.json())
      .catch(() => null);
    if (signal.aborted) return;
    if (!answer?.ok) {
      if (phase === "running") phase = "stopped";
      return complain(answer?.error.says ?? NO_ANSWER);
    }
    if ("given" in answer) given = answer.given;
    else report = answer;
    render();
  }
  if (phase === "running") enter("done");
}

/** @param {string} says */
function complain(says) {
  problem = says;
  render();
}

function startDrawing() {
  guesses = values.map(() => null);
  report = { runs: 0, points: [], links: [] };
  byId("metrics").querySelector("input")?.click();
  enter("drawing");
  measure(0);
}

function startRunning() {
  // A point that wasn't moved counts where its handle is.
  if (hasDrawn() && phase === "drawing")
    guesses = guesses.map((_, index) => (index === 0 ? null : plot.height(index)));
  enter("running");
  measure(runs);
}

function statusWords() {
  if (phase === "running") return "Running…";
  if (phase === "stopped") return `Cancelled after ${report.runs} of ${runs} runs.`;
  if (phase === "drawing" && given === null) return "Measuring the first point…";
  if (phase === "drawing")
    return isNumeric(values)
      ? "The first result is given. Draw how you expect it to go on. A rough line is fine."
      : "The first result is given. Move the other dots to where you expect them.";
  const gap = widestGap(guesses, means());
  if (gap === null) return "Here’s what happened.";
  const [guess, mean] = [gap.guess, gap.mean].map((value) => amount(value, asked.unit));
  if (gap.size <= CLOSE_SHARE * top)
    return `Well predicted. You were never off by more than ${amount(gap.size, asked.unit)}.`;
  const x = String(values[gap.index]);
  const place = label.replace(/\{([^{}|]*)\|([^{}|]*)\}/g, x === "1" ? "$1" : "$2").replace("{x}", () => x);
  return `Your biggest miss was at ${place}: you expected ${guess}, and it was ${mean}.`;
}

function render() {
  const isDrawing = phase === "drawing";
  const isPredicted = metric === asked && (isDrawing || hasDrawn());
  const theory = report.points.map((point) => (isDrawing ? null : (point.theory[metric.name] ?? null)));
  const hasTheory = theory.some((value) => value !== null);
  const shown = {
    how: isDrawing,
    skip: isDrawing && !hasDrawn(),
    again: isDrawing ? hasDrawn() : phase === "stopped",
    metrics: !isDrawing && metrics.length > 1,
    progress: !isDrawing,
    results: !isDrawing,
    assumes: hasTheory,
    explain: phase === "done",
  };
  for (const [id, isShown] of Object.entries(shown)) {
    if (!isShown && document.activeElement === byId(id)) byId("run").focus();
    byId(id).hidden = !isShown;
  }
  byId("main").dataset.phase = problem ? "failed" : phase;
  setText(byId("run"), ACTIONS[phase]);
  setText(byId("status"), problem || statusWords());
  setText(byId("metric-title"), `${metric.title}.`);
  setText(byId("metric-says"), metric.says);
  setText(byId("count"), `${report.runs} of ${runs} runs`);
  byId("bar").setAttribute("value", String(report.runs));
  plot.draw({
    unit: metric.unit,
    top: metric === asked ? top : 0,
    measured: spreads(metric),
    theory,
    expected: isPredicted ? [means()[0], ...guesses.slice(1)] : [],
    isDrawing,
    gap: isPredicted && phase === "done" ? widestGap(guesses, means()) : null,
  });
  if (!isDrawing) fillTable(hasTheory);
}

/** Each row's link to its first run. They're made once, so that they keep the focus while results come in. */
const links = values.map((value) => make("a", { target: "_blank" }, String(value)));
const rows = [
  make("tr", ...[axis, "mean", "range", "theory"].map((words) => make("th", { scope: "col" }, words))),
  ...links.map((link) => make("tr", make("th", { scope: "row" }, link), make("td"), make("td"), make("td"))),
];

/** @param {boolean} hasTheory */
function fillTable(hasTheory) {
  const caption = metric.unit
    ? `${metric.title} (${metric.unit === "/s" ? "per second" : metric.unit})`
    : metric.title;
  setText(byId("figures").firstElementChild, caption);
  for (const row of rows) row.cells[3].hidden = !hasTheory;
  report.points.forEach((point, index) => {
    const [, mean, range, theory] = rows[index + 1].cells;
    const spread = spreads(metric)[index];
    if (report.links[index]) links[index].href = address(`play?${report.links[index]}`);
    setText(mean, spread ? amount(spread.mean, "") : "–");
    setText(
      range,
      spread ? [...new Set([amount(spread.minimum, ""), amount(spread.maximum, "")])].join("–") : "–",
    );
    setText(theory, hasTheory ? amount(point.theory[metric.name], "") : "");
  });
}

async function saveTable() {
  const wanted = report.runs;
  // After a restart, or on another worker, the server has to play the runs again.
  for (let played = 0; played < wanted;) {
    const answer = await request(resultsPath("json", wanted))
      .then((response) => response.json())
      .catch(() => null);
    if (!answer?.ok) return complain(answer?.error.says ?? NO_ANSWER);
    played = answer.runs;
  }
  const response = await request(resultsPath("csv", wanted));
  if (!response.ok) return complain(NO_ANSWER);
  saveFile(`${name}.csv`, await response.blob());
}

async function savePicture() {
  const origin = `Follow the Leader · ${title} · ${report.runs} of ${runs} runs`;
  const picture = standalone([plot.svg], title, [`${metric.title}. ${metric.says}`, origin]);
  saveFile(`${name}.png`, await rasterize(picture));
}

byId("run").addEventListener("click", () => {
  if (phase === "running") enter("stopped");
  else if (phase === "done") startDrawing();
  else if (phase === "stopped" || hasDrawn()) startRunning();
  else complain("Draw your prediction on the chart first, or choose “Run without drawing”.");
});
byId("skip").addEventListener("click", startRunning);
byId("again").addEventListener("click", startDrawing);
byId("save-csv").addEventListener("click", () => saveTable().catch(() => complain(NO_ANSWER)));
byId("save-png").addEventListener("click", () =>
  savePicture().catch(() => complain("Couldn’t save the picture. Reload the page and try again.")),
);
byId("metrics").addEventListener("change", ({ target }) => {
  metric = metrics[Number(/** @type {HTMLInputElement} */ (target).value)];
  render();
});
byId("figures").append(make("caption"), make("tbody", ...rows));
offerTheme();
offerPalette();
startDrawing();
