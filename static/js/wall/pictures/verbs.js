/** The verbs of a live cluster on the wall: the playground's own, and those of a "what if". */
import { RECIPES } from "../../core/recipes.js";
import { programOf } from "../../core/state.js";
import { isGuided, stopCommands } from "../../core/traffic.js";
import { skinOf, wordsOf } from "../../core/vocabulary.js";
import { MEASURING, nextOffer, startRecipe, take } from "../../panels/card/offers.js";
import { furtherVerbs, killAction, networkAction, promotions } from "../../panels/controls/verbs.js";
import { linkActions } from "../../panels/menus/menus.js";
import { actionsOf } from "../../panels/menus/node-actions.js";
import { foldRareActions, readActions } from "../../panels/menus/node-menu.js";

/** @import { Store } from "../../core/store.js" */
/** @import { Requests } from "../../panels/controls/requests.js" */

const REPLICATIONS = ["async", "semi-sync", "quorum", "sync"];
/** The states in which a node takes each command. @type {Record<string, string[]>} */
const NEEDED_STATES = {
  kill: ["up", "paused"],
  pause: ["up"],
  shutdown: ["up"],
  promote: ["up"],
  resume: ["paused"],
  restart: ["dead"],
};

/**
 * Return what can be done to the cluster as a whole. An action has `commands`, or `more` to choose from.
 * @param {Requests} requests
 * @param {SlidePicture["offers"]} [offers] the settings that a figure is about, which take the place of the mode
 * @returns {Action[]}
 */
export function verbsOf(requests, offers) {
  const { store } = requests;
  const { state, whole } = store;
  if (state === null || whole === null) return [];
  requests.follow();
  const page = { store, nodeActions: (/** @type {string} */ node) => actionsOf(store, node) };
  const move = nextMove(store);
  // Beside the slide's own fault, a verb that only resembles it would seem to prove another answer.
  const isFree = (/** @type {string} */ verb) => !move?.verbs.includes(verb);
  const { aim, press } = whole.recipe ?? {};
  const [kill, network, further] = [killAction(page), networkAction(page), furtherVerbs(page, state)];
  // A class asks about the other candidates too, not only about the best one.
  const mayPromote =
    !store.showsAll && !press && (!isFree("promote") || further.some(({ verb }) => verb === "promote"));
  const candidates = mayPromote ? promotable(page, state) : [];
  /** @type {(Action & { verb: string })[]} */
  const plain = [
    ...["write", "read"].map((verb) => ({
      verb,
      ...requests.actionFor(verb, aim?.verb === verb ? aim : {}, { hasNames: true }),
    })),
    // Without a leader, it's disabled but stays, so that no other verb takes its place.
    ...(isFree("kill")
      ? [{ ...kill, label: kill.name, tone: /** @type {const} */ ("danger"), isEarly: kill.whyNot !== "" }]
      : []),
    ...(isFree(network.verb === "heal" ? "heal" : "partition")
      ? [{ ...network, kind: "network", isEarly: network.whyNot !== "" }]
      : []),
    ...(candidates.length > 0 ? [{ verb: "promote", label: "Promote…", more: candidates }] : []),
    ...further.filter(({ verb }) => isFree(verb) && !(mayPromote && verb === "promote")),
  ];
  /** @type {Action[]} */
  const verbs = [
    ...(move ? [move] : []),
    ...(move?.skip ? [{ ...sends("Skip that", move.skip), kind: "skip", isEarly: move.isEarly }] : []),
    ...plain.map((action) => (action.verb === press ? { ...action, kind: "move" } : action)),
  ];
  for (const [name, values] of Object.entries(offers ?? {})) {
    const texts = Object.keys(values);
    const current = texts.find((text) => values[text] === state.settings[name]) ?? "other";
    const more = texts.map((text) => sends(text, `set ${name} ${text}`));
    verbs.push({ label: `${name}: ${current}`, kind: "setting", more });
  }
  // A real system has parameters of its own.
  if (!offers && !state.run.words && !programOf(state))
    verbs.push({
      label: `Mode: ${state.settings.replication}`,
      kind: "setting",
      more: REPLICATIONS.map((name) => sends(name, `set replication ${name}`)),
    });
  return verbs;
}

/**
 * Add *Try this* to a playground's verbs. Under traffic, its next step leads, and the rarer verbs fold away.
 * @param {import("../../panels/card/offers.js").Taker} page
 * @param {Action[]} verbs
 * @param {Action[]} everyMode the verb that plays the run in every mode, if there's one
 * @returns {Action[]}
 */
export function withRecipes(page, verbs, everyMode) {
  const { whole } = page.store;
  // Only a playground that's presented by itself can be left without losing one's place in a lecture.
  const more = Object.entries(RECIPES)
    .filter(([, recipe]) => !recipe.page || location.pathname.endsWith("/play"))
    .sort(([, a], [, b]) => a.place - b.place)
    .map(([id, { title }]) => ({
      label: title,
      run: () => startRecipe(page, id, { query: "present&" }),
    }));
  const tries = more.length > 0 ? [{ label: "Try this…", more }] : [];
  if (!isGuided(whole)) return [...verbs, ...tries, ...everyMode];
  const next = nextOffer(whole?.traffic?.demand);
  const offered = next
    ? [{ label: next.label, isEarly: next === MEASURING, run: () => take(page, next) }]
    : [];
  const rest = [...verbs.slice(2), ...tries, ...everyMode];
  return [
    ...offered.map((step) => ({ ...step, kind: "move" })),
    ...verbs.slice(0, 2),
    { label: "More…", more: rest },
    { label: "Stop the traffic", commands: stopCommands(whole) },
  ];
}

/** Put all verbs into one menu, except a figure's own move and settings. @param {Action[]} verbs @returns {Action[]} */
export function foldForFigure(verbs) {
  const own = verbs.filter(({ kind = "" }) => ["move", "skip", "setting"].includes(kind));
  return [...own, { label: "More…", more: verbs.filter((verb) => !own.includes(verb)) }];
}

/** Return what the slide's run does next, in a "what if". It can be pressed once the run has got there. @param {Store} store */
export function nextMove({ script, newest }) {
  const coming = script?.lines.filter(({ done }) => !done) ?? [];
  const line = coming.find(({ move }) => move);
  if (!line?.move) return null;
  const { command, faults, skip } = line.move;
  const move = { kind: "move", isEarly: line !== coming[0] };
  if (skip && newest && faults.every((fault) => isMoot(newest, fault)))
    return { ...sends("Go on", skip), ...move, verbs: [], skip: undefined };
  return { ...sends(line.text, command), ...move, verbs: faults.map((each) => each.split(" ")[0]), skip };
}

/** Return whether a command has no node left to act on, as when it resumes one that has died. @param {ClusterState} state @param {string} command */
function isMoot({ nodes }, command) {
  const [verb, name] = command.split(" ");
  return name in nodes && !nodes[name].fenced && NEEDED_STATES[verb]?.includes(nodes[name].state) === false;
}

/** Return whether a paused run has to play for commands to show. A node's setting waits for the slide's fault. @param {Store} store @param {string[]} commands */
export const needsTime = (store, commands) =>
  !store.isPlaying && commands.some((command) => !command.startsWith("set ") || nextMove(store) === null);

/** Return a promotion for each running node that doesn't lead. @param {Parameters<typeof promotions>[0]} page @param {ClusterState} state @returns {Action[]} */
function promotable(page, state) {
  const [best] = promotions(page, state);
  return Object.keys(state.nodes)
    .filter((node) => state.nodes[node].state === "up")
    .flatMap((node) => {
      const label = `Promote ${node}`;
      const own = page.nodeActions(node).find(({ kind }) => kind === "promote");
      return best?.label === label ? best : own ? { ...own, label } : [];
    });
}

/** Return the verb that leads into a shard, or from there to the others. @param {Store} store @returns {Action[]} */
export function shardVerbs(store) {
  const { whole, showsAll, shard } = store;
  if (whole === null || whole.shards.length < 2) return [];
  const words = wordsOf(whole);
  if (!showsAll && !store.needsShard)
    return [{ label: `Leave ${words.shard} ${shard}`, run: () => store.showShard(null) }];
  const more = whole.shards.map((_, each) => ({ label: String(each), run: () => store.showShard(each) }));
  return [{ label: `Show ${words.shard}`, more }];
}

/** Return what can be done to a part of the picture. @param {Requests} requests @param {Target} target @returns {Action | null} */
export function menuOf(requests, target) {
  const { store } = requests;
  const { state } = store;
  if (state === null) return null;
  if (target.kind === "node") {
    const actions = [
      ...readActions(state, target.id, requests.keyFor("read"), requests.clientFor("read")),
      ...actionsOf(store, target.id),
    ];
    return { label: target.id, more: foldRareActions(state, actions) };
  }
  if (target.kind === "actor") return { label: "", more: skinOf(state)?.actorActions?.(state, target.id) };
  if (target.kind !== "link") return null;
  return { label: `${target.source}–${target.target}`, more: linkActions(target, state) };
}

/** @param {string} label @param {string} command @returns {Action} */
const sends = (label, command) => ({ label, commands: [command] });
