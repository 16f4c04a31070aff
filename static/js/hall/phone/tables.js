/** A question's picture as tables, for a student who can't see the wall. */
import { request } from "../../core/connection.js";
import { make } from "../../core/dom.js";
import { counted } from "../../core/phrases.js";
import { replicaOf } from "../../core/state.js";
import { operationWords, roleLabels } from "../../core/vocabulary.js";

const ENTRIES_SHOWN = 10;
const OPERATIONS_SHOWN = 10;
const OUTCOMES = { ok: "OK", pending: "waiting", failed: "failed", unknown: "no answer" };

/** Return a disclosure that fetches the picture when it's opened. @param {string} recording its key */
export function pictureInWords(recording) {
  const body = make("div", { "aria-live": "polite" });
  const details = make("details", make("summary", "Show the picture here"), body);
  details.addEventListener("toggle", async () => {
    if (!details.open || body.querySelector("table")) return;
    try {
      const { state } = await (await request(`recordings/${recording}.json`)).json();
      body.replaceChildren(...(state.shards.length > 1 ? [shards(state)] : cluster(state)));
    } catch {
      body.replaceChildren("Couldn’t load the picture. Close this and open it again.");
    }
  });
  return details;
}

/** @param {ClusterState} state */
function cluster(state) {
  const labels = roleLabels(state);
  const nodes = Object.entries(state.nodes).map(([name, node]) => {
    const { log } = replicaOf(state, name);
    const entries = log.filter(({ kind }) => kind !== "noop").map(({ label }) => label);
    const terms = log.length > 0 ? `terms ${log.map(({ term }) => term).join(" ")}` : "";
    const shown = state.given
      ? terms
      : (entries.length > ENTRIES_SHOWN ? "… " : "") + entries.slice(-ENTRIES_SHOWN).join(", ");
    return [name, labels[name] + (node.state === "paused" ? ", paused" : ""), shown || "empty"];
  });
  const requests = Object.values(state.operations)
    .slice(-OPERATIONS_SHOWN)
    .map((each) => [
      operationWords(each),
      each.kind === "read" && each.outcome === "ok" ? (each.result ?? "nothing") : OUTCOMES[each.outcome],
    ]);
  const cuts = Object.entries(state.links).flatMap(([way, { cut }]) => (cut ? way.replace(">", " to ") : []));
  return [
    table("Nodes", ["Node", "Role", "Log"], nodes),
    ...(cuts.length ? [make("p", `Cut links: ${cuts.join(", ")}.`)] : []),
    ...(requests.length ? [table("Latest requests", ["Request", "Answer"], requests)] : []),
  ];
}

/** @param {ClusterState} state */
function shards({ shards, leaders, nodes }) {
  const rows = shards.map(({ keys, rate }, shard) => {
    const followers = Object.keys(nodes).filter(
      (name) => nodes[name].replicas[shard] && name !== leaders[shard],
    );
    const load = `${counted(keys, "key")}, ${counted(Math.round(rate), "request")} a second`;
    return [`${shard}`, leaders[shard] ?? "none", followers.join(", ") || "none", load];
  });
  return table("Shards", ["Shard", "Leader", "Followers", "Load"], rows);
}

/** @param {string} title @param {string[]} heads @param {string[][]} rows */
const table = (title, heads, rows) =>
  make(
    "table",
    make("caption", title),
    make("tr", ...heads.map((head) => make("th", { scope: "col" }, head))),
    ...rows.map(([name, ...cells]) =>
      make("tr", make("th", { scope: "row" }, name), ...cells.map((cell) => make("td", cell))),
    ),
  );
