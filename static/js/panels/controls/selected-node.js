/** The selected node, or else the leader: its facts and its actions. */
import { block, byId, LOCKED, make, makeButton, replaceKeepingFocus, setText } from "../../core/dom.js";
import { assignments, capital, duration, EXACT, plural } from "../../core/phrases.js";
import { apart, lastIndex, programOf, replicaOf } from "../../core/state.js";
import { roleLabels, skinOf, wordsOf } from "../../core/vocabulary.js";

/** @param {Page} page @param {ClusterState} state @param {string | null} node */
export function showNode(page, state, node) {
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
  showActions(page, node);
}

/** @param {Page} page @param {string} node */
function showActions(page, node) {
  const host = byId("inspector-actions");
  const fits = (/** @type {Action} */ { commands, more }, /** @type {(text: string) => boolean} */ test) =>
    (more ?? [{ commands }]).some((each) => (each.commands ?? []).every(test));
  const actions = page.nodeActions(node).filter((action) => fits(action, page.offers));
  const barred = actions.filter((action) => !fits(action, page.allows));
  const signature = `${node}: ${actions.map((action) => action.label + barred.includes(action)).join()}`;
  if (host.dataset.for === signature) return;
  host.dataset.for = signature;
  // "Kill" turns into "Restart", for example.
  const buttons = actions.map((action) => makeAction(page, node, action));
  buttons.forEach((button, place) => block(button, barred.includes(actions[place]) ? LOCKED : ""));
  replaceKeepingFocus(host, buttons);
}

/** @param {Page} page @param {string} node @param {Action} action */
function makeAction(page, node, { label, tone }) {
  const act = () => {
    // Look the action up again: its commands depend on the cluster's current state.
    const action = page.nodeActions(node).find((candidate) => candidate.label === label);
    if (action?.commands) void page.send(...action.commands);
    else if (action?.more) page.menu(`${label} ${node}`, action.more, button);
  };
  // The panel follows the leader, so a dangerous button names its node.
  const button = makeButton(tone ? `${label} ${node}` : label, act, {
    className: tone ? "button kill" : "button",
  });
  return button;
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
