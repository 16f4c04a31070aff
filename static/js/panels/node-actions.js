// @ts-check
/** What a person can do to a node of the textbook cluster. */
import { duration, slowed } from "../core/store.js";

/** Return an action that sends one command. @param {string} label @param {string} command @param {string} [about] @returns {Action} */
const sends = (label, command, about) => ({ label, commands: [command], about });

/** @param {import("../core/store.js").Store} store @param {string} node @returns {Action[]} */
export function nodeActions(store, node) {
  const { whole: state, shard } = store;
  if (state === null || !state.nodes[node]) return [];
  const remove = sends("Remove", `remove ${node}`, "leaves the cluster for good");
  const condition = state.nodes[node].state;
  if (condition === "dead")
    return [sends("Restart", `restart ${node}`, "comes back with what’s on its disk"), remove];
  const others = Object.keys(state.nodes).filter((other) => other !== node);
  const isAlone = state.groups?.some((group) => group.length === 1 && group[0] === node) ?? false;
  const leader = state.leaders[shard];
  const actions = [
    {
      ...sends("Kill", `kill ${node}`, "loses what’s only in memory"),
      tone: /** @type {const} */ ("danger"),
    },
    condition === "paused"
      ? sends("Resume", `resume ${node}`)
      : sends("Pause", `pause ${node}`, "freezes without noticing"),
    isAlone
      ? sends("Reconnect", "heal")
      : sends("Isolate", `partition ${node} | ${others.join(" ")}`, "cuts it off from the other nodes"),
    { label: "Slow", more: slowActions(node, others, state) },
  ];
  if (store.showsAll) return [...actions, remove];
  if (node !== leader)
    actions.push(
      sends(
        "Promote",
        `promote ${node}${shard ? ` for ${shard}` : ""}`,
        "makes it leader, however stale its log is",
      ),
    );
  if (leader !== null && node !== leader) {
    actions.push(
      sends(
        "Switch over",
        shard ? `move shard ${shard} to ${node}` : `switchover ${node}`,
        "planned handover: it catches up first",
      ),
    );
    if (state.nodes[node].replicas[shard]?.role === "leader") actions.push(sends("Rejoin", `rejoin ${node}`));
  }
  return [...actions, remove];
}

/** @param {string} node @param {string[]} others @param {ClusterState} state @returns {Action[]} */
function slowActions(node, others, state) {
  const spoken = (/** @type {string} */ name) => `${Number(state.settings[name]) / 1000}ms`;
  const links = (/** @type {number} */ us) =>
    others.map((other) => `latency ${node} ${other} ${us / 1000}ms`);
  const usual = ["flush", "apply"].map((name) => `set ${name} ${spoken(name)} on ${node}`);
  const latencyUs = Number(state.settings.latency);
  return [
    {
      label: "Slow network",
      commands: links(slowed(latencyUs)),
      about: `${duration(slowed(latencyUs))} to every other node`,
    },
    sends("Slow disk", `set flush 1s on ${node}`, "a flush takes 1 s"),
    sends("Slow to apply", `set apply 1s on ${node}`, "takes 1 s to apply each entry"),
    { label: "Normal speed", commands: [...links(latencyUs), ...usual] },
  ];
}
