// @ts-check
/** Points out a step's subject by dimming the rest of the diagram until something happens. */

const sheet = new CSSStyleSheet();
document.adoptedStyleSheets.push(sheet);
/** The gauge asked for last. Imports of a module that is still loading may finish in any order. */
let gauge = "";

/** @param {Element | null} focus an element that names the targets; null for none @param {Page["diagram"]} diagram */
export function point(focus, diagram) {
  const style = focus?.getAttribute("data-logs") ?? "columns";
  const entries = Number(focus?.getAttribute("data-entries")) || undefined;
  void diagram.showLogs(/** @type {import("../diagram/layout.js").LogStyle} */ (style), entries);
  gauge = focus?.getAttribute("data-gauge") ?? "";
  if (document.querySelector("[data-gauge]"))
    void import("./gauges.js").then(({ showGauge }) => showGauge(diagram, gauge));
  const targets = (focus?.getAttribute("data-focus") ?? "")
    .split(" ")
    .filter((target) => /^(node|log|client|link):[\w-]+$/.test(target));
  const named = (/** @type {string} */ kind) =>
    targets.filter((target) => target.startsWith(`${kind}:`)).map((target) => target.slice(kind.length + 1));
  const links = named("link").flatMap((link) => link.split("-"));
  const nodes = new Set([...named("node"), ...named("log"), ...links.filter((end) => /[A-Z]/.test(end))]);
  const clients = new Set([...named("client"), ...links.filter((end) => /\d/.test(end))]);
  const logs = new Set([...named("log"), ...(named("log").length === 0 ? nodes : [])]);
  const rules = [];
  if (focus?.getAttribute("data-dim") === "yes" && nodes.size + clients.size > 0) {
    const fade = "{ opacity: .42; transition: opacity .2s; }";
    if (nodes.size > 0)
      rules.push(
        `body:not([data-acting]) .diagram .node${not("> .grip", "data-id", nodes)} ${fade}`,
        `body:not([data-acting]) .diagram .log${[...logs].map((id) => `:not([data-log="${id}"])`).join("")} ${fade}`,
      );
    if (clients.size > 0)
      rules.push(`body:not([data-acting]) .diagram .client${not("> .grip", "data-id", clients)} ${fade}`);
  }
  for (const id of named("node"))
    rules.push(
      `.diagram .node:has(> .grip[data-id="${id}"]) .body { filter: drop-shadow(0 0 7px var(--candidate)); }`,
    );
  for (const id of named("client"))
    rules.push(
      `.diagram .client:has(> .grip[data-id="${id}"]) .box { filter: drop-shadow(0 0 5px var(--candidate)); }`,
    );
  const charts = focus?.getAttribute("data-focus")?.match(/(?:^| )chart:([\w-]+)/)?.[1];
  if (charts === undefined) delete document.body.dataset.charts;
  else document.body.dataset.charts = charts;
  openCharts();
  delete document.body.dataset.acting;
  sheet.replaceSync(rules.join("\n"));
}

/** Open the charts that a step refers to. On a narrow screen, wait until the cluster is shown. */
function openCharts() {
  const tab = document.getElementById(
    document.body.dataset.charts?.startsWith("load") ? "tab-load" : "tab-charts",
  );
  if (
    document.body.dataset.charts !== undefined &&
    tab?.closest(".dock")?.checkVisibility() &&
    tab.getAttribute("aria-selected") !== "true"
  )
    tab.click();
}

/** Return a selector for elements without a child that has one of these values. @param {string} child @param {string} attribute @param {Set<string>} values */
const not = (child, attribute, values) =>
  [...values].map((value) => `:not(:has(${child}[${attribute}="${value}"]))`).join("");

// Once something happens, all of the diagram matters.
for (const name of ["lesson:watch", "page:act"])
  document.addEventListener(name, () => (document.body.dataset.acting = "yes"));
document.addEventListener("lesson:watch", () => requestAnimationFrame(openCharts));
