// @ts-check
/** Controls for shards: how many there are, how keys find theirs, and a new run on more machines. */
import { byId, loadStyles, make, makeButton, setText } from "../core/dom.js";
import { fill } from "./controls.js";

/** The words for each way of sharding, and what it does. @type {Record<string, string[]>} */
const METHODS = {
  hash: ["hash", "A key goes to shard hash(key) mod N. If N changes, most keys move."],
  consistent: [
    "consistent hash",
    "Keys and shards have places on a ring. A new shard takes only its own share.",
  ],
  range: [
    "range",
    "Each shard has a part of the alphabet. Similar keys stay together, and so does their load.",
  ],
};

await loadStyles(new URL("../../css/shards.css", import.meta.url));

/** Fill the panel's section. @param {Page} page */
export function showSharding(page) {
  const { store } = page;
  const step = (/** @type {string} */ sign, /** @type {string} */ label, /** @type {number} */ by) =>
    makeButton(sign, () => page.send(`set shards ${Number(store.whole?.settings.shards) + by}`), {
      "aria-label": label,
    });
  const steps = [step("−", "Remove a shard", -1), step("+", "Add a shard", 1)];
  const count = make("output", { "aria-label": "Number of shards" });
  const [spread, about] = [make("span", { className: "hint" }), make("p", { className: "hint" })];
  const method = make("select");
  let isAsking = false;
  method.addEventListener("change", async () => {
    isAsking = true;
    await page.send(`set sharding ${method.value}`);
    isAsking = false;
    draw();
  });
  const rebalance = makeButton("Even out the leaders", () => page.send("rebalance"));
  byId("sharding").append(
    make("div", { className: "row count-row" }, steps[0], count, steps[1], spread),
    make("label", { className: "setting" }, make("span", {}, "route keys by"), method),
    about,
    rebalance,
    ...(document.body.dataset.page === "play"
      ? [make("p", { className: "hint" }, "Or start again with:"), makeStart(page)]
      : []),
  );
  function draw() {
    if (store.whole === null || isAsking) return;
    const { settings, nodes } = store.whole;
    const [factor, machines] = [settings["replication-factor"], Object.keys(nodes).length];
    setText(count, String(settings.shards));
    setText(spread, factor ? `each on ${factor} of ${machines} nodes` : `on all ${machines} nodes`);
    fill(
      method,
      Object.entries(METHODS).map(([name, [words]]) => [name, words]),
      String(settings.sharding),
    );
    setText(about, METHODS[String(settings.sharding)][1]);
    rebalance.hidden = settings.shards === 1 || !page.allows("rebalance");
    method.disabled = !page.allows("set sharding hash");
    for (const button of steps) button.disabled = !page.allows("set shards 2");
  }
  store.subscribe(draw);
  draw();
}

/** Return the form that starts a run with shards. The server says which numbers don't fit. @param {Page} page */
function makeStart(page) {
  const field = (/** @type {string} */ words, /** @type {string} */ name, /** @type {number} */ value) =>
    make(
      "label",
      { className: "field" },
      make("span", {}, words),
      make("input", { type: "number", name, value, min: 1, required: true }),
    );
  const form = make(
    "form",
    { className: "row bottom", "aria-label": "New run with shards" },
    field("nodes", "nodes", 6),
    field("shards", "shards", 6),
    field("replicas", "replication-factor", 3),
    make("button", { className: "button" }, "New run"),
  );
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const chosen = [...new FormData(form)].map(([name, value]) => [name, Number(value)]);
    void page.restart({ settings: { ...Object.fromEntries(chosen), keys: 200 } });
  });
  return form;
}
