/** The few verbs of a live cluster on the wall. */
import { setupInPlace, TRAFFIC_RECIPES } from "../../core/recipes.js";
import { programOf } from "../../core/state.js";
import { isGuided, isMeasuring, stopCommands } from "../../core/traffic.js";
import { skinOf, wordsOf } from "../../core/vocabulary.js";
import { linkActions } from "../../panels/menus/menus.js";
import { actionsOf, isolationCommands } from "../../panels/menus/node-actions.js";
import { foldRareActions, readActions } from "../../panels/menus/node-menu.js";
import { actingLeadersOf, isCut, leadersOf, neededRepairs, promotions } from "../../panels/controls/verbs.js";

/** @import { Store } from "../../core/store.js" */

const KEY = "x";
const REPLICATIONS = ["async", "semi-sync", "quorum", "sync"];

/**
 * Return what can be done to the cluster as a whole. An action has `commands`, or `more` to choose from.
 * @param {Store} store
 * @param {SlidePicture["offers"]} [offers] the settings that a figure is about, which take the place of the mode
 * @returns {Action[]}
 */
export function verbsOf(store, offers) {
  const { state, whole } = store;
  if (state === null || whole === null) return [];
  const page = { store, nodeActions: (/** @type {string} */ node) => actionsOf(store, node) };
  const value = nextValue(whole);
  const isAlive = (/** @type {string} */ node) => whole.nodes[node].state !== "dead";
  const leaders = actingLeadersOf(page).filter(isAlive);
  const leader = leadersOf(page).find(isAlive);
  const move = nextMove(store);
  // Beside the slide's own fault, a verb that only resembles it would seem to prove another answer.
  const isFree = (/** @type {string} */ verb) => !move?.verbs.includes(verb);
  const reads = Object.keys(whole.nodes).map((node) => sends(`From ${node}`, `read ${KEY} from ${node}`));
  /** @type {Action[]} */
  const verbs = [
    ...(move ? [move] : []),
    ...(move?.skip ? [{ ...sends("Skip that", move.skip), kind: "skip", isEarly: move.isEarly }] : []),
    sends(`Write ${KEY}=${value}`, `write ${KEY} ${value}`),
    { label: `Read ${KEY}`, more: reads },
  ];
  const kill = (/** @type {string} */ label, /** @type {string} */ node) =>
    /** @type {Action} */ ({ ...sends(label, `kill ${node}`), tone: "danger" });
  const label = `Kill ${wordsOf(state).leader}`;
  if (leaders.length > 1)
    verbs.push({ label, tone: "danger", more: leaders.map((node) => kill(node, node)) });
  // Without a leader, these two are disabled but stay, so that no other verb takes their place.
  else if (isFree("kill")) verbs.push(leader ? kill(label, leader) : { label, isEarly: true });
  if (isCut(whole)) verbs.push(...(isFree("heal") ? [{ ...sends("Heal", "heal"), kind: "network" }] : []));
  else if (isFree("partition"))
    verbs.push({
      label: "Split network",
      kind: "network",
      isEarly: !leader,
      commands:
        leader === undefined
          ? []
          : isolationCommands(
              whole,
              [leader, "1"],
              ["2"].filter((id) => id in whole.clients),
            ),
    });
  const repairs = neededRepairs(page, state);
  // A class asks about the other candidates too, not only about the best one.
  const mayPromote =
    !store.showsAll && (!isFree("promote") || repairs.some(({ verb }) => verb === "promote"));
  const candidates = mayPromote ? promotable(page, state) : [];
  if (candidates.length > 0) verbs.push({ label: "Promote…", more: candidates });
  verbs.push(...repairs.filter(({ verb }) => isFree(verb) && !(mayPromote && verb === "promote")));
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
 * Add the recipes with traffic to a playground's verbs. While one runs, its next step leads, and the rarer verbs fold away.
 * @param {Store} store
 * @param {Action[]} verbs
 * @param {(scenario: string) => void} restart
 * @returns {Action[]}
 */
export function withTraffic(store, verbs, restart) {
  const { whole } = store;
  if (whole === null) return verbs;
  if (!isGuided(whole)) {
    const system = programOf(whole) || whole.run.system;
    const more = Object.entries(TRAFFIC_RECIPES)
      .filter(([, { setups }]) => system in setups)
      .map(([id, { title: label }]) => {
        const commands = setupInPlace(store, id);
        return commands ? { label, commands } : { label, run: () => restart(`try-${id}-${system}`) };
      });
    return more.length > 0 ? [...verbs, { label: "Try…", more }] : verbs;
  }
  const demand = whole.traffic?.demand;
  const next = demand?.guide ? demand.guide.action : demand?.remedy;
  const waiting = isMeasuring(demand) ? [{ label: "Measuring…", isEarly: true }] : [];
  const steps = next && !next.settings ? [{ label: next.label, commands: next.commands }] : waiting;
  return [
    ...steps.map((step) => ({ ...step, kind: "move" })),
    ...verbs.slice(0, 2),
    { label: "More…", more: verbs.slice(2) },
    { label: "Stop the traffic", commands: stopCommands(whole) },
  ];
}

/** Put all verbs into one menu, except a figure's own move and settings. @param {Action[]} verbs @returns {Action[]} */
export function foldForFigure(verbs) {
  const own = verbs.filter(({ kind = "" }) => ["move", "skip", "setting"].includes(kind));
  return [...own, { label: "More…", more: verbs.filter((verb) => !own.includes(verb)) }];
}

/** Return what the slide's run does next, in a "what if". It can be pressed once the run has got there. @param {Store} store */
export function nextMove({ script }) {
  const coming = script?.lines.filter(({ done }) => !done) ?? [];
  const line = coming.find(({ move }) => move);
  if (!line?.move) return null;
  const { command, verbs, skip } = line.move;
  return { ...sends(line.text, command), kind: "move", verbs, skip, isEarly: line !== coming[0] };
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

/** Return what can be done to a part of the picture. @param {Store} store @param {Target} target @returns {Action | null} */
export function menuOf(store, target) {
  const { state } = store;
  if (state === null) return null;
  if (target.kind === "node") {
    const actions = [...readActions(state, target.id, KEY), ...actionsOf(store, target.id)];
    return { label: target.id, more: foldRareActions(state, actions) };
  }
  if (target.kind === "actor") return { label: "", more: skinOf(state)?.actorActions?.(state, target.id) };
  if (target.kind !== "link") return null;
  return { label: `${target.source}–${target.target}`, more: linkActions(target, state) };
}

/** @param {string} label @param {string} command @returns {Action} */
const sends = (label, command) => ({ label, commands: [command] });

/** Return a number that hasn't been written to the key yet. @param {ClusterState} state */
function nextValue({ operations }) {
  const written = Object.values(operations).map(({ key, value, background }) =>
    !background && key === KEY && /^\d{1,8}$/.test(value ?? "") ? Number(value) : 0,
  );
  return Math.max(0, ...written) + 1;
}
