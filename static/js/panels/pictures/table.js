/** The diagram as tables: the same facts, for people who prefer reading them. */
import { byId, make } from "../../core/dom.js";
import { assignments, spelled } from "../../core/phrases.js";
import { rolesOf } from "../../diagram/shards/words.js";
import { apart, lastIndex, programOf, replicaOf } from "../../core/state.js";
import { operationWords, roleLabels, seconds, skinOf } from "../../core/vocabulary.js";
import { KINDS, perSecond, reasonWords, roughly, samplesOf, stalenessWords } from "../../core/traffic.js";
import { indexWords } from "../../diagram/skin/search-index.js";

const REFRESH_MS = 400;
const OPERATIONS_SHOWN = 12;
/** Columns whose text may wrap. */
const LONG = ["Log", "Positions", "Store", "Outcome", "Result"];
/** @type {ReturnType<typeof setInterval> | undefined} */
let timer;

/** Switch between the diagram and the tables. @param {Page} page */
export function toggleTable(page) {
  const host = byId("table");
  const isShown = host.hidden;
  host.hidden = !isShown;
  byId("diagram").hidden = isShown;
  for (const button of document.querySelectorAll("#show-table, #lesson-tables"))
    button.setAttribute("aria-pressed", String(isShown));
  clearInterval(timer);
  if (!isShown) return;
  /** @type {ClusterState | null} */
  let drawn = null;
  const draw = () => {
    const { showsAll } = page.store;
    const state = showsAll ? page.store.whole : page.store.state;
    if (state === drawn || state === null) return;
    drawn = state;
    const tables = [
      showsAll ? shardTable(drawn) : nodeTable(drawn),
      ...(showsAll ? [] : systemTables(drawn)),
      ...indexTables(drawn),
      ...loadTables(drawn),
      messageTable(drawn),
      operationTable(drawn),
    ];
    tables.forEach((fresh, position) => {
      const old = host.children[position];
      // Keep the scroll containers, so that a reader keeps their scroll position and focus.
      if (!old) return host.append(fresh);
      if (!old.isEqualNode(fresh)) old.replaceChildren(...fresh.children);
    });
    while (host.children.length > tables.length) host.lastElementChild?.remove();
  };
  draw();
  timer = setInterval(draw, REFRESH_MS);
  host.tabIndex = 0;
  host.focus();
}

/** @param {ClusterState} state */
function nodeTable(state) {
  const labels = roleLabels(state);
  const skin = skinOf(state);
  const roleOf = (/** @type {string} */ node) =>
    labels[node] + (state.nodes[node].state === "paused" ? ", paused" : "");
  const storeOf = (/** @type {string} */ node) => assignments(replicaOf(state, node)) || "empty";
  if (programOf(state))
    return table(
      "Nodes",
      ["Node", "Role", "Store"],
      Object.keys(state.nodes).map((node) => [node, roleOf(node), storeOf(node)]),
    );
  return table(
    "Nodes",
    [
      "Node",
      "Role",
      ...(skin ? ["Status", "Log", "Positions"] : ["Term", "Log", "On disk", "Committed", "Applied"]),
      "Behind",
      "Store",
    ],
    Object.keys(state.nodes).map((node) => {
      const replica = replicaOf(state, node);
      return [
        node,
        roleOf(node),
        skin ? (state.nodes[node].state === "dead" ? "–" : skin.status(state, node)) : replica.term,
        lastIndex(replica) === 0
          ? "empty"
          : `${lastIndex(replica)}: ${replica.log
              .slice(-5)
              .map((entry) => entry.label)
              .join(" ")}`,
        ...(skin
          ? [
              skin
                .positions(state, node)
                .map(({ name, index, value }) => `${name} ${value ?? index}`)
                .concat(replica.errant?.map(({ label }) => `errant ${label}`) ?? [])
                .join(", "),
            ]
          : [replica.flushed_index, replica.commit_index, replica.applied_index]),
        apart(state, node).missing,
        storeOf(node),
      ];
    }),
  );
}

/** Return a real system's own view of the cluster. @param {ClusterState} state */
function systemTables(state) {
  const view = skinOf(state)?.view(state);
  return view?.rows.length ? [table(view.title, view.heads, view.rows)] : [];
}

/** Return the search index's table, if there is one. @param {ClusterState} state */
const indexTables = (state) =>
  state.search_index ? [table("Search index", ["Copy", "State"], [["Index", indexWords(state)]])] : [];

/** Return the tables about heavy traffic, if there has been any. @param {ClusterState} state */
function loadTables(state) {
  const { traffic } = state;
  const sample = samplesOf(state).at(-1);
  if (!traffic || !sample) return [];
  const work = Object.entries(state.nodes).map(([name, node]) => {
    const refusal = traffic.refusals[name];
    const arriving = traffic.flows.filter(({ target }) => target === name);
    return [
      name,
      ...KINDS.map((kind) =>
        perSecond(arriving.reduce((sum, flow) => sum + (flow.kind === kind ? flow.rate : 0), 0)),
      ),
      `${node.busy_percent}%${node.strained ? ", near its limit" : ""}`,
      `${node.write_percent}%`,
      node.requests_waiting,
      refusal ? `${perSecond(refusal.rate)}: ${reasonWords(refusal)[0]}` : "none",
    ];
  });
  const outcomes = KINDS.map((kind) => {
    const { started, answered, refused, unanswered, waiting, p50_us, p99_us } = sample[kind];
    return [
      `${kind}s`,
      ...[started, answered, refused, unanswered].map(perSecond),
      waiting,
      ...[p50_us, p99_us].map(roughly),
      kind === "read" ? stalenessWords(sample) : "–",
    ];
  });
  return [
    table(
      "Work over the last 2.5 s",
      ["Node", "Writes sent to it", "Reads sent to it", "Busy", "Busy with writes", "Waiting", "Refused"],
      work,
    ),
    table(
      "Traffic over the last 2.5 s",
      ["Kind", "Sent", "Answered", "Refused", "Timed out", "Waiting", "Half within", "99% within", "Stale"],
      outcomes,
    ),
  ];
}

/** @param {ClusterState} state */
function shardTable(state) {
  return table(
    "Shards",
    ["Shard", "Nodes", "Keys", "Requests a second", "Busiest key"],
    state.shards.map(({ keys, rate, is_hot, top_key }, shard) => [
      shard,
      rolesOf(state, shard),
      keys,
      `${Math.round(rate)}${is_hot ? ", hot" : ""}`,
      top_key ?? "–",
    ]),
  );
}

/** @param {ClusterState} state */
function messageTable(state) {
  const messages = Object.values(state.messages).slice(0, 40);
  return table(
    "Messages in transit",
    ["Number", "Kind", "Carries", "From", "To", "Arrives"],
    messages.map((message) => [
      message.id,
      message.kind,
      message.label,
      message.source,
      message.target,
      message.dropped_us === null ? seconds(state, message.arrives_us) : `dropped: ${message.reason}`,
    ]),
  );
}

/** @param {ClusterState} state */
function operationTable(state) {
  const operations = Object.values(state.operations).slice(-OPERATIONS_SHOWN).reverse();
  return table(
    "Latest operations",
    ["Client", "Asked", "At", "Node", "Outcome", "Result"],
    operations.map((operation) => [
      operation.client,
      operationWords(operation),
      seconds(state, operation.called_us),
      operation.node ?? operation.target,
      operation.lost ? `acknowledged, lost: ${operation.lost_because ?? ""}` : operation.outcome,
      `${operation.result === null ? "" : spelled(operation.result)}${operation.stale ? ` stale: ${operation.staleness ?? ""}` : ""}`,
    ]),
    (position) => operations[position].lost,
  );
}

/** @param {string} title @param {string[]} heads @param {(string | number)[][]} rows @param {(position: number) => boolean} [isLost] */
function table(title, heads, rows, isLost = () => false) {
  const makeCell = (/** @type {string | number} */ value, /** @type {number} */ column) =>
    make(
      "td",
      { className: LONG.includes(heads[column]) ? "long" : "", role: column ? null : "rowheader" },
      String(value),
    );
  const lines = rows.map((row, position) =>
    make("tr", { className: isLost(position) ? "lost" : "" }, ...row.map(makeCell)),
  );
  if (lines.length === 0) lines.push(make("tr", make("td", { colSpan: heads.length }, "none")));
  return make(
    "div.wide",
    { tabIndex: 0 },
    make(
      "table",
      make("caption", title),
      make("thead", make("tr", ...heads.map((words) => make("th", { scope: "col" }, words)))),
      make("tbody", ...lines),
    ),
  );
}
