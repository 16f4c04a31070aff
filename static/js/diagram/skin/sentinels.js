/** Redis's Sentinels: what each believes, their shared links to the nodes, and what a person can do to them. */
import { duration, EXACT } from "../../core/phrases.js";
import { troubleBetween } from "../lanes.js";

/** @import { Layout } from "../layout.js" */

/** From the boxes down to the line that joins them. */
const RAIL_DROP = 5;

/** @param {string} address */
export const isSentinel = (address) => /^S\d$/.test(address);

/** @param {ClusterState} state */
export const sentinelsOf = (state) => Object.keys(state.sentinels ?? {});

/** @param {ClusterState} state @param {string} name */
const endsOf = (state, name) =>
  [...Object.keys(state.nodes), ...sentinelsOf(state)].filter((end) => end !== name);

/** @param {ClusterState} state @param {string} one @param {string} other */
const isCut = ({ links }, one, other) =>
  Boolean(links[`${one}>${other}`]?.cut || links[`${other}>${one}`]?.cut);

/** Return what a Sentinel believes, with the count that it needs next. @param {ClusterState} state @param {string} name */
export function sentinelReport(state, name) {
  const { state: condition, master, opinion, failover } = (state.sentinels ?? {})[name];
  const quorum = Number(state.settings["watcher-quorum"]);
  const votes = Math.max(quorum, Math.floor(sentinelsOf(state).length / 2) + 1);
  if (condition === "dead") return { says: "dead", isNeeded: false, isDead: true };
  if (failover === "asks") return { says: `needs ${votes} votes`, isNeeded: true };
  if (failover) return { says: "failing over", isNeeded: true };
  if (opinion === "odown") return { says: `${master} down · agreed`, isNeeded: true };
  if (opinion === "sdown") return { says: `${master} down · 1 of ${quorum}`, isNeeded: true };
  if (opinion === "silent") {
    const patience = duration(Number(state.settings["down-after"]), EXACT);
    return { says: `${master} silent · waits ${patience}`, brief: `${master} is silent`, isNeeded: false };
  }
  const cut = endsOf(state, name).filter((end) => isCut(state, name, end));
  const favourite = favouriteOf(state, master);
  const news = cut.length > 0 ? `cut: ${cut.join(" ")}` : favourite && `prefers ${favourite}`;
  const watches = `watches ${master}`;
  return { says: `${watches} · ${news || `quorum ${quorum}`}`, brief: news || watches, isNeeded: false };
}

/** Return the replica whose priority beats all others', or an empty text. @param {ClusterState} state @param {string} master */
function favouriteOf({ nodes, settings }, master) {
  const rank = (/** @type {string} */ node) =>
    Number(nodes[node].settings["promotion-rank"] ?? settings["promotion-rank"]) || Infinity;
  const [first, second] = Object.keys(nodes)
    .filter((node) => node !== master)
    .sort((a, b) => rank(a) - rank(b) || 0);
  return second && rank(first) < rank(second) ? first : "";
}

/**
 * Return the trouble on the one link that's drawn between a node and all Sentinels.
 * @param {ClusterState} state @param {Layout["look"]} look @param {string} node
 */
export function sharedTrouble(state, look, node) {
  const all = sentinelsOf(state);
  const cut = all.filter((name) => isCut(state, name, node));
  if (cut.length > 0) return { isCut: true, tag: cut.length < all.length ? `cut: ${cut.join(" ")}` : "cut" };
  return {
    isCut: false,
    tag: all.map((name) => troubleBetween(state, look, node, name, 0).tag).find(Boolean) ?? "",
  };
}

/**
 * Return the path from a Sentinel along the line that joins them all, as far as `x`.
 * @param {Layout} layout @param {string} name @param {number} x @returns {Point[]}
 */
export function railPath({ others }, name, x) {
  const foot = others[name].y + others[name].height / 2;
  return [
    { x: others[name].x, y: foot },
    { x: others[name].x, y: foot + RAIL_DROP },
    { x, y: foot + RAIL_DROP },
  ];
}

/** @param {ClusterState} state @param {string} name @returns {Action[]} */
export function sentinelActions(state, name) {
  if (state.sentinels?.[name].state === "dead") return [{ label: "Restart", commands: [`restart ${name}`] }];
  return [
    { label: "Kill", commands: [`kill ${name}`], about: "it still counts towards the majority" },
    {
      label: "Fail over now",
      commands: [`sentinel failover on ${name}`],
      about: "SENTINEL FAILOVER: it needs no votes",
    },
    ...endsOf(state, name).map((end) =>
      isCut(state, name, end)
        ? { label: `Reconnect ${end}`, commands: [`heal ${end} ${name}`] }
        : { label: `Cut the link to ${end}`, commands: [`cut ${end} ${name}`] },
    ),
  ];
}
