/** The order of a node's menu: a read, the common actions, and the rest under *More*. */
import { quoted, spelled } from "../../core/phrases.js";

/** The kinds of action that come first. Repairs are only offered when a node needs them. */
const COMMON = "read why kill isolate speed promote restart resume rewind-and-restart rewind rejoin".split(
  " ",
);
/** A menu this short is shown whole. */
const WHOLE_MAX = 5;

/** Return the action that reads a key from a node, unless it's dead. @param {ClusterState} state @param {string} node @param {string} key @returns {Action[]} */
export function readActions(state, node, key, client = "1") {
  if (state.nodes[node]?.state === "dead") return [];
  const command = `read ${quoted(key)} by ${client} from ${node}`;
  return [{ kind: "read", label: `Read ${spelled(key)} from ${node}`, commands: [command] }];
}

/** Return a node's actions with the rare ones in a submenu. @param {ClusterState} state @param {Action[]} actions @returns {Action[]} */
export function foldRareActions(state, actions) {
  const common = state.settings.elections === "by-hand" ? [...COMMON, "timeout"] : COMMON;
  const more = actions.filter(({ kind = "" }) => !common.includes(kind));
  if (actions.length <= WHOLE_MAX || more.length < 2) return actions;
  return [...actions.filter((action) => !more.includes(action)), { label: "More", more }];
}
