/** Points out a step's subject by dimming the rest of the diagram until something happens. */

/** @typedef {Partial<Page["stage"]["look"]>} Look */

/** @type {Page["stage"] | undefined} */
let pointedOn;

/** Return the look that a step's `focus` block asks for. @param {Element | null} focus @returns {Look} */
export function lookOf(focus) {
  const {
    focus: targets,
    dim,
    logs,
    entries,
    gauge,
    subjects,
    hasEarlier,
  } = focus instanceof HTMLElement ? focus.dataset : {};
  return {
    logs: /** @type {Look["logs"]} */ (logs ?? "columns"),
    entries: Number(entries) || undefined,
    gauge: gauge ?? "",
    hasEarlier: hasEarlier !== undefined,
    ...JSON.parse(subjects ?? '{ "shows": [], "values": [] }'),
    targets: targets ? targets.split(" ") : [],
    dims: dim === "yes",
    isAsking: Boolean(focus?.closest(".step")?.querySelector(".predict, .tries")),
  };
}

/** @param {Page["stage"]} stage @param {Look} look */
export function point(stage, look) {
  const chart = look.targets?.find((target) => target.startsWith("chart:"))?.slice("chart:".length) ?? "";
  stage.set({ ...look, chart });
  if (chart === "") delete document.body.dataset.charts;
  else document.body.dataset.charts = chart;
  openCharts();
  delete document.body.dataset.acting;
  pointedOn = stage;
}

/** Open the charts that a step refers to. On a narrow screen, wait until the cluster is shown. */
function openCharts() {
  const { charts } = document.body.dataset;
  if (charts === undefined) return;
  const tab = document.getElementById("tab-charts");
  if (tab?.closest(".dock")?.checkVisibility() && tab.ariaSelected !== "true") tab.click();
}

/** Once something has happened, all of the diagram matters. */
export function uncover() {
  document.body.dataset.acting = "yes";
  pointedOn?.set({ dims: false, isAsking: false });
}

for (const name of ["lesson:watch", "page:act"]) document.addEventListener(name, uncover);
document.addEventListener("lesson:watch", () => requestAnimationFrame(openCharts));
