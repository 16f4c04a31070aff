/** Controls for shards: how many there are, how keys find theirs, and a new run on more machines. */
import { block, byId, make, makeButton, setText } from "../../core/dom.js";
import { CALM } from "../../core/store.js";
import { KINDS } from "../../core/traffic.js";
import { fill } from "./fields.js";
import { LOAD_KEY, manyKeys } from "./load-level.js";

export const SHARDS_MAX = 12;
const ONE_KEY = ` on ${LOAD_KEY} by `;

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

/** Fill the panel's section. @param {Page} page */
export function showSharding(page) {
  const { store } = page;
  /** Send a command. In the playground, also spread replicas and traffic, or the shards would bring no relief. */
  const send = async (/** @type {string} */ command) => {
    if (store.whole === null) return;
    const isFree = !store.lesson;
    const even = isFree && store.whole.settings.placement !== "even" ? ["set placement even"] : [];
    if ((await page.send(...even, command)) && isFree) await page.send(...spreading(store.whole));
  };
  const step = (/** @type {string} */ sign, /** @type {string} */ label, /** @type {number} */ by) =>
    makeButton(sign, () => send(`set shards ${Number(store.whole?.settings.shards) + by}`), {
      "aria-label": label,
    });
  const [fewer, more] = [step("−", "Remove a shard", -1), step("+", "Add a shard on these nodes", 1)];
  const grow = makeButton("Add a shard and its nodes", () => send("add shard"), {
    className: "button primary",
  });
  const rebalance = makeButton("Even out the leaders", () => send("rebalance"));
  const count = make("output", { "aria-label": "Number of shards" });
  const [spread, about] = [make("span.hint"), make("p.hint")];
  const method = make("select");
  let isAsking = false;
  method.addEventListener("change", async () => {
    isAsking = true;
    await page.send(`set sharding ${method.value}`);
    isAsking = false;
    draw();
  });
  byId("sharding").append(
    make("div", { "data-commands": "set shards 2" }, grow),
    make("div.row.count-row", { "data-commands": "set shards 2" }, fewer, count, more, spread),
    make("label.setting", { "data-commands": "set sharding range" }, make("span", "route keys by"), method),
    about,
    make("div", { "data-commands": "rebalance" }, rebalance),
    ...(document.body.dataset.page === "play"
      ? [make("p.hint", "Or start again with:"), makeStart(page)]
      : []),
  );
  function draw() {
    if (store.whole === null || isAsking) return;
    const { settings, nodes, resharding, next_node, leaders } = store.whole;
    const [factor, machines] = [settings["replication-factor"], Object.keys(nodes).length];
    setText(count, String(settings.shards));
    setText(spread, factor ? `each on ${factor} of ${machines} nodes` : `on all ${machines} nodes`);
    fill(
      method,
      Object.entries(METHODS).map(([name, [words]]) => [name, words]),
      String(settings.sharding),
    );
    setText(about, METHODS[String(settings.sharding)][1]);
    const moving = resharding?.is_done === false ? "Keys are still moving. Wait until they’ve arrived." : "";
    const most = settings.shards === SHARDS_MAX ? `A cluster has at most ${SHARDS_MAX} shards.` : "";
    const hasSpare = Object.values(nodes).some(({ replicas }) => !replicas.some(Boolean));
    const hasRoom = next_node !== null || hasSpare || leaders.length > Number(settings.shards);
    block(
      grow,
      moving || most || (hasRoom ? "" : "There’s no room for more nodes. Add a shard on these instead."),
    );
    block(more, moving || most);
    block(fewer, moving || (settings.shards === 1 ? "A cluster needs one shard." : ""));
    rebalance.hidden = settings.shards === 1;
    setText(rebalance, factor && !store.lesson ? "Even out replicas and leaders" : "Even out the leaders");
  }
  store.subscribe(draw);
  draw();
}

/** Return the commands that spread the usual traffic, which has only one key, over many. @param {ClusterState} state */
function spreading({ clients, settings }) {
  const lines = Object.values(clients).flatMap(({ load, load_commands }) =>
    KINDS.flatMap((kind) =>
      load[kind] && load_commands[kind]?.includes(ONE_KEY) ? load_commands[kind] : [],
    ),
  );
  if (lines.length === 0 || settings.shards === 1) return [];
  return [`set keys ${manyKeys()}`, ...lines.map((line) => line.replace(ONE_KEY, " by "))];
}

/** Return the form that starts a run with shards. The server says which numbers don't fit. @param {Page} page */
function makeStart(page) {
  const field = (/** @type {string} */ words, /** @type {string} */ name, /** @type {number} */ value) =>
    make(
      "label.field",
      make("span", words),
      make("input", { type: "number", name, value, min: 1, required: true }),
    );
  const form = make(
    "form.row.bottom",
    { "aria-label": "New run with shards" },
    field("nodes", "nodes", 6),
    field("shards", "shards", 6),
    field("replicas", "replication-factor", 3),
    make("button.button", "New run"),
  );
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const chosen = [...new FormData(form)].map(([name, value]) => [name, Number(value)]);
    const settings = { ...Object.fromEntries(chosen), placement: "even", keys: manyKeys() };
    void page.restart({ scenario: CALM, settings });
  });
  return form;
}
