/** The actions for regions: ready layouts, moving a node or a client, and breaking or repairing a whole region. */
import { capital, isolated, quoted } from "../../core/phrases.js";
import { wordsOf } from "../../core/vocabulary.js";
import { partitionCommands, sidesOf, addressOf } from "./node-actions.js";

/**
 * Each distance is one way: the places of its two regions, its usual milliseconds, and how many times the
 * latency inside a region it is at least. The textbook's messages are slow enough to watch, so they need that.
 * @type {Record<string, { names: string[], distances: number[][] }>}
 */
export const LAYOUTS = {
  "two regions": { names: ["West", "East"], distances: [[0, 1, 32, 2]] },
  "three regions": {
    names: ["West", "Central", "East"],
    distances: [
      [0, 1, 16, 1.5],
      [1, 2, 16, 1.5],
      [0, 2, 32, 2],
    ],
  },
  "three continents": {
    names: ["America", "Europe", "Asia"],
    distances: [
      [0, 1, 45, 2],
      [1, 2, 80, 2.5],
      [0, 2, 110, 3],
    ],
  },
};

/** Return the commands that replace a cluster's regions with a layout; for an unknown one, with none. @param {ClusterState} state @param {string} layout */
export function layoutCommands(state, layout) {
  const { names = [], distances = [] } = LAYOUTS[layout] ?? {};
  const [nodes, clients] = [Object.keys(state.nodes), Object.keys(state.clients)];
  // With two regions, the first has the majority. With three, the middle one gets the fewest nodes.
  const last = names.length === 2 ? Math.max(1, (nodes.length - 1) >> 1) : Math.round(nodes.length / 3);
  const first = names.length === 2 ? nodes.length - last : Math.ceil(nodes.length / 3);
  const end = names.length - 1;
  const insideMs = Math.max(Number(state.settings.latency), Number(state.settings["client-latency"])) / 1000;
  return [
    ...(state.regions ?? []).map(({ name }) => `remove region ${quoted(name)}`),
    ...names.map((name, place) => {
      const members = [
        ...nodes.filter((_, at) => place === (at < first ? 0 : at < nodes.length - last ? 1 : end)),
        ...clients.filter((_, at) => place === [0, end, 1][at % names.length]),
      ];
      return members.length > 0
        ? `place ${members.map(addressOf).join(", ")} in ${name}`
        : `add region ${name}`;
    }),
    ...distances.map(([one, other, ms, times]) => {
      const oneWayMs = Math.max(ms, Math.round(times * insideMs));
      return `latency region ${names[one]} region ${names[other]} ${oneWayMs}ms`;
    }),
  ];
}

/** Return *Move to*, if there's another region for a node or a client. @param {ClusterState} state @param {string} address @returns {Action[]} */
export function moveActions({ regions = [] }, address) {
  const more = regions
    .filter(({ members }) => !members.includes(address))
    .map(({ name }) => ({ label: name, commands: [`place ${addressOf(address)} in ${quoted(name)}`] }));
  return more.length > 0 ? [{ label: "Move to", more }] : [];
}

/** Return what can be done to a region. @param {ClusterState} state all shards @param {RegionState} region @returns {Action[]} */
export function regionActions(state, region) {
  const named = `region ${quoted(region.name)}`;
  const conditions = region.members.flatMap((member) => state.nodes[member]?.state ?? []);
  const { nodes } = wordsOf(state);
  /** @type {(label: string, about: string) => Action} */
  const sends = (label, about) => ({ label, about, commands: [`${label.toLowerCase()} ${named}`] });
  /** @type {(Action | false)[]} */
  const actions = [
    conditions.includes("dead") && sends("Restart", `its ${nodes} come back with what’s on their disks`),
    conditions.some((each) => each !== "dead") && {
      ...sends("Kill", `its ${nodes} die, and nothing more gets out`),
      tone: "danger",
    },
    region.members.length > 0 && separation(state, region, named),
    conditions.includes("paused") && sends("Resume", `its ${nodes} run again`),
    conditions.includes("up") && sends("Pause", `its ${nodes} freeze without noticing`),
    sends("Remove", `its ${nodes} and clients are then in no region`),
  ];
  return actions.filter((action) => action !== false);
}

/** Return *Cut off* or *Reconnect*. Other regions that are cut off stay so. @param {ClusterState} state @param {RegionState} region @param {string} named @returns {Action} */
function separation(state, { members, is_cut_off }, named) {
  const rest = sidesOf(state)
    .map((side) => side.filter((end) => !members.includes(end)))
    .filter((side) => side.length > 0);
  if (is_cut_off) {
    const [others, home] = [rest.slice(0, -1), rest.at(-1) ?? []];
    const commands =
      others.length > 0 ? partitionCommands(state, [...others, [...home, ...members]]) : ["heal"];
    return { label: "Reconnect", commands };
  }
  const [split, ...cuts] = partitionCommands(state, [members, ...rest]);
  return {
    label: "Cut off",
    about: "with its clients, from everything else",
    commands: [rest.length > 1 ? split : `partition ${named}`, ...cuts],
  };
}

/** Return the verbs below the picture: one kills the leader's region, and one restarts each dark one. @param {ClusterState} state @param {string | undefined} leader */
export function regionVerbs({ regions = [] }, leader) {
  const verbOf = (/** @type {string} */ word, /** @type {RegionState} */ { name }) => ({
    verb: `${word}-region`,
    label: `${capital(word)} ${isolated(name)}`,
    commands: [`${word} region ${quoted(name)}`],
  });
  return [
    ...regions.filter(({ members }) => members.includes(leader ?? "")).map((each) => verbOf("kill", each)),
    ...regions.filter(({ state }) => state === "dark").map((each) => verbOf("restart", each)),
  ];
}
