/** The actions for a node of the textbook cluster. */
import { duration, EXACT } from "../../core/phrases.js";
import { isManaged, slowed } from "../../core/state.js";
import { dialectOf, skinOf, wordsOf } from "../../core/vocabulary.js";
import { isWalled } from "../../diagram/cluster/lanes.js";

/** Return an action that sends one command. @param {string} kind @param {string} label @param {string} command @param {string} [about] @returns {Action} */
const sends = (kind, label, command, about) => ({ kind, label, commands: [command], about });

/** Return a node's actions, under its system's names. @param {import("../../core/store.js").Store} store @param {string} node */
export function actionsOf(store, node) {
  const { state } = store;
  const usual = nodeActions(store, node);
  return (state?.nodes[node] && skinOf(state)?.nodeActions(state, node, usual)) ?? usual;
}

/** @param {import("../../core/store.js").Store} store @param {string} node @returns {Action[]} */
export function nodeActions(store, node) {
  const { whole: state, shard } = store;
  if (state === null || !state.nodes[node]) return [];
  const words = wordsOf(state);
  const isLed = state.nodes[node].replicas.every((each, place) => !each || state.leaders[place] !== null);
  const remove = isLed ? [sends("remove", "Remove", `remove ${node}`, "leaves the cluster for good")] : [];
  const condition = state.nodes[node].state;
  const { hasEquals } = dialectOf(state);
  const planned = hasEquals || "real" in state ? [] : maintenanceActions(state, node);
  if (condition === "dead") {
    const isWiped = state.nodes[node].condition === "wiped";
    const about = isWiped ? "starts with an empty disk" : "comes back with what’s on its disk";
    const canStart = !isWiped || isManaged(state); // A controller or an agent takes care of it.
    const starts = canStart ? [sends("restart", "Restart", `restart ${node}`, about)] : [];
    return hasEquals ? starts : [...starts, ...planned, ...remove];
  }
  const others = Object.keys(state.nodes).filter((other) => other !== node);
  const leader = state.leaders[shard];
  const actions = [
    {
      ...sends("kill", "Kill", `kill ${node}`, "loses what’s only in memory"),
      tone: /** @type {const} */ ("danger"),
    },
    condition === "paused"
      ? sends("resume", "Resume", `resume ${node}`)
      : sends("pause", "Pause", `pause ${node}`, "freezes without noticing"),
    { kind: "isolate", ...separation(state, node) },
    ...slowActions(node, others, state),
    ...planned,
  ];
  if (hasEquals) return actions;
  if (store.showsAll) return [...actions, ...remove];
  const role = state.nodes[node].replicas[shard]?.role;
  if (state.settings.elections && !("real" in state) && condition === "up" && role !== "leader") {
    const command = `timeout ${node}${shard ? ` for ${shard}` : ""}`;
    const place = state.settings.elections === "by-hand" ? 0 : actions.length;
    actions.splice(place, 0, sends("timeout", "Time out", command, "asks for votes now"));
  }
  if (node !== leader)
    actions.push(
      sends(
        "promote",
        "Promote",
        `promote ${node}${shard ? ` for ${shard}` : ""}`,
        `makes it ${words.leader}, however stale its ${words.log} is`,
      ),
    );
  if (leader !== null && node !== leader) {
    actions.push(
      sends(
        "switchover",
        "Switch over",
        shard ? `move shard ${shard} to ${node}` : `switchover ${node}`,
        "planned handover: it catches up first",
      ),
    );
    if (role === "leader") actions.push(sends("rejoin", "Rejoin", `rejoin ${node}`));
  }
  return [...actions, ...remove];
}

/** Return the actions that stop a node cleanly or erase its disk. A running node has them in a menu of their own. @param {ClusterState} state @param {string} node @returns {Action[]} */
function maintenanceActions({ nodes, leaders, rolling }, node) {
  const { state, condition, replicas } = nodes[node];
  const canCopy = replicas.every((each, shard) => !each || ![null, node].includes(leaders[shard]));
  const isCalm =
    !rolling &&
    Object.values(nodes).every(
      (each) =>
        each.state === "up" && !each.condition && !each.replicas.some((replica) => replica?.rebuilding),
    );
  const actions = [
    state === "up" &&
      !condition &&
      sends("shutdown", "Shut down", `shutdown ${node}`, "finishes its work first"),
    isCalm && sends("rolling", "Rolling restart", "rolling restart", "restarts every node, one at a time"),
    canCopy && sends("rebuild", "Rebuild", `rebuild ${node}`, "starts over with a fresh copy of the data"),
    condition !== "wiped" && sends("wipe", "Wipe", `wipe ${node}`, "loses its disk"),
  ].filter((each) => each !== false);
  return condition === "wiped" ? actions : [{ label: "Maintenance", more: actions }];
}

/** Return how a command names a node, a client or an actor. @param {string} end */
export const addressOf = (end) => (end >= "0" && end <= "9" ? `client ${end}` : end);

/** Return the commands that split the network. `partition` heals every other link, so single cuts are made again. @param {ClusterState} state @param {string[][]} groups */
export function partitionCommands(state, groups) {
  const { links } = state;
  const cuts = Object.keys(links)
    .filter((name) => links[name].cut)
    .map((name) => name.split(">"))
    .filter(([from, to]) => !isWalled(state, from, to) && !isWalled({ ...state, groups }, from, to))
    .flatMap(([from, to]) => {
      if (!links[`${to}>${from}`]?.cut) return `cut ${addressOf(from)} -> ${addressOf(to)}`;
      return from < to ? `cut ${addressOf(from)} ${addressOf(to)}` : [];
    });
  return [`partition ${groups.map((group) => group.map(addressOf).join(" ")).join(" | ")}`, ...cuts];
}

/** Return the sides that the network has, without the nodes that were removed. A new node joins the last side. @param {ClusterState} state */
export function sidesOf({ groups, nodes, clients, others }) {
  const isThere = (/** @type {string} */ end) => end in nodes || end in clients || others.includes(end);
  const sides = (groups ?? [[]]).map((group) => group.filter(isThere));
  sides.at(-1)?.push(...Object.keys(nodes).filter((node) => !sides.flat().includes(node)));
  return sides.filter((side) => side.length > 0);
}

/**
 * Return the commands that give some members a side of their own. Everyone else stays on theirs.
 * @param {ClusterState} state @param {string[]} members @param {string[]} [left] clients that join the side they leave
 */
export function isolationCommands(state, members, left = []) {
  const sides = sidesOf(state);
  const unplaced = left.filter((end) => !sides.flat().includes(end));
  sides.find((side) => side.includes(members[0]))?.push(...unplaced);
  const rest = sides.map((side) => side.filter((end) => !members.includes(end)));
  return partitionCommands(state, [members, ...rest.filter((side) => side.length > 0)]);
}

/** Return *Isolate*, or *Reconnect* for a node that's alone. Both leave the rest of the network as it is. @param {ClusterState} state @param {string} node @returns {Action} */
function separation(state, node) {
  const sides = sidesOf(state);
  const size = (/** @type {string[]} */ side) => side.filter((end) => end in state.nodes).length;
  const own = sides.find((side) => side.includes(node)) ?? [];
  // In a tie, the later side is the rest of the cluster: isolated nodes go first.
  const [home, ...others] = sides
    .filter((side) => side !== own)
    .reverse()
    .sort((a, b) => size(b) - size(a));
  if (size(own) > 1 || home === undefined)
    return {
      label: "Isolate",
      commands: isolationCommands(state, [node]),
      about: `cuts it off from the other ${wordsOf(state).nodes}`,
    };
  if (others.length > 0)
    return { label: "Reconnect", commands: partitionCommands(state, [...others, [...home, ...own]]) };
  const isAll = Object.entries(state.links).every(
    ([name, link]) =>
      isWalled(state, name.split(">")[0], name.split(">")[1]) &&
      link.latency_us === null &&
      !link.loss_percent,
  );
  const pairs = own.flatMap((one) => home.map((other) => [one, other]));
  const cut = pairs.filter(
    ([one, other]) => state.links[`${one}>${other}`] ?? state.links[`${other}>${one}`],
  );
  return {
    label: "Reconnect",
    commands: isAll ? ["heal"] : cut.map((ends) => `heal ${ends.map(addressOf).join(" ")}`),
  };
}

/** Return a link's latency unless it has its own: that between the regions of its ends, or the setting. @param {ClusterState} state @param {string} source @param {string} target */
export function usualLatencyUs({ regions, settings, clients }, source, target) {
  const [from, to] = [source, target].map((end) => regions?.find(({ members }) => members.includes(end)));
  const between = from?.latencies.find(({ region }) => region === to?.name);
  return between?.latency_us ?? Number(settings[source in clients ? "client-latency" : "latency"]);
}

/** Return the ways to slow a node down and, once it's slow, the way back. @param {string} node @param {string[]} others @param {ClusterState} state @returns {Action[]} */
function slowActions(node, others, state) {
  const { settings, links, nodes } = state;
  const usualUs = (/** @type {string} */ other) => usualLatencyUs(state, node, other);
  const slowLinks = others.filter((other) => (links[`${node}>${other}`]?.latency_us ?? 0) > usualUs(other));
  const slowParts = ["flush", "apply"].filter(
    (name) => Number(nodes[node].settings[name]) > Number(settings[name]),
  );
  const slow = {
    kind: "speed",
    label: "Make it slow",
    commands: (state.regions ? others : ["others"]).map(
      (other) => `latency ${node} ${other} ${slowed(state, usualUs(other)) / 1000}ms`,
    ),
    about: `${duration(slowed(state, Number(settings.latency)), EXACT)}${state.regions ? " or more" : ""} to every other ${wordsOf(state).node}`,
  };
  // A healed link follows the network's delay again, but healing would also end a cut or a loss.
  const restored = (/** @type {string} */ other) =>
    [links[`${node}>${other}`], links[`${other}>${node}`]].some((link) => link?.cut || link?.loss_percent)
      ? `latency ${node} ${other} ${usualUs(other) / 1000}ms`
      : `heal ${node} ${other}`;
  const normal = {
    // A slow node's neighbours have one slow link each, which doesn't make them slow.
    kind: slowParts.length > 0 || 2 * slowLinks.length > others.length ? "speed" : "slow",
    label: "Normal speed",
    commands: [
      ...slowLinks.map(restored),
      ...slowParts.map((name) => `set ${name} ${Number(settings[name]) / 1000}ms on ${node}`),
    ],
  };
  return [
    ...(slowLinks.length < others.length ? [slow] : []),
    ...(normal.commands.length > 0 ? [normal] : []),
    sends("slow", "Slow disk", `set flush 1s on ${node}`, "a flush takes 1 s"),
    sends("slow", "Slow to apply", `set apply 1s on ${node}`, "takes 1 s to apply each entry"),
  ];
}
