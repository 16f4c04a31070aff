/** The selected node, or else the leader: its facts. */
import { byId, make, setText } from "../../core/dom.js";
import { assignments, capital, duration, EXACT, plural } from "../../core/phrases.js";
import { apart, lastIndex, programOf, replicaOf } from "../../core/state.js";
import { roleLabels, skinOf, wordsOf } from "../../core/vocabulary.js";

/** @param {ClusterState} state @param {string | null} node */
export function showNode(state, node) {
  byId("inspector").hidden = node === null;
  if (node === null) return;
  setText(
    byId("inspector-title"),
    `${capital(wordsOf(state).node)} ${node} · ${roleLabels(state)[node]}${state.nodes[node].state === "paused" ? " · paused" : ""}`,
  );
  const facts = nodeFacts(state, node);
  const host = byId("inspector-facts");
  if (host.childElementCount !== facts.length * 2)
    host.replaceChildren(...facts.flatMap(() => [make("dt"), make("dd")]));
  facts.flat().forEach((text, position) => setText(host.children[position], text));
}

/** @param {ClusterState} state @param {string} node @returns {string[][]} */
function nodeFacts(state, node) {
  const replica = replicaOf(state, node);
  const [leader] = state.leaders;
  const own = state.nodes[node].settings;
  const store = ["store", assignments(replica) || "empty"];
  if (programOf(state)) return [store];
  const facts = [
    ...(skinOf(state)
      ?.positions(state, node)
      .map(({ name, index, value }) => [name, value ?? String(index)]) ?? [
      ["term", String(replica.term)],
      ["log / on disk", `${lastIndex(replica)} / ${replica.flushed_index}`],
      ["committed / applied", `${replica.commit_index} / ${replica.applied_index}`],
    ]),
    store,
  ];
  if (node === leader) {
    for (const other in state.nodes) {
      const condition = state.nodes[other].state;
      if (other !== node)
        facts.push([
          `lag of ${other}${condition === "up" ? "" : ` (${condition})`}`,
          lagWords(state, apart(state, other)),
        ]);
    }
  } else
    facts.push([
      `behind the ${wordsOf(state).leader}`,
      leader === null ? `no ${wordsOf(state).leader}` : lagWords(state, apart(state, node)),
    ]);
  for (const name of ["flush", "apply"])
    if (own[name] !== undefined) facts.push([`${name} takes`, duration(Number(own[name]), EXACT)]);
  return facts;
}

/** @param {ClusterState} state @param {{ missing: number, extra: number }} difference */
const lagWords = (state, { missing, extra }) =>
  `${missing} ${wordsOf(state)[plural(missing, "entry")]}${extra > 0 ? `, ${extra} extra` : ""}`;
