/** The choice of background load: off, gentle, busy or too much. */
import { byId, setText } from "../../core/dom.js";
import { capital, withArticle } from "../../core/phrases.js";
import { RECIPES } from "../../core/recipes.js";
import { wordsOf } from "../../core/vocabulary.js";
import { KINDS, stopCommands } from "../../core/traffic.js";

/** The key of light traffic in one shard, so that the visitor's own keys stay untouched. */
export const LOAD_KEY = "y";
/** Return the number of keys that spreads traffic evenly over the shards. */
export const manyKeys = () => Number(byId("load").dataset.manyKeys);
/** Writes and reads a second, each. Steady traffic and an overload have only writes. @type {Record<string, number>} */
const RATES = { gentle: 0.5, steady: 2, busy: 8, overload: 120 };
/** The capacity at which busy traffic takes most of a leader's time. */
const BUSY_CAPACITY = 20;

/** Return the commands that set the load to a level. @param {ClusterState} state @param {string} level */
export function loadCommands(state, level) {
  const { clients, settings } = state;
  // A lesson's text relies on its own settings.
  const isFree = document.body.dataset.page === "play";
  if (level === "off") return isFree ? stopCommands(state) : ["load stop"];
  const ifFree = (/** @type {string[]} */ lines) => (isFree ? lines : []);
  // Background traffic uses the last client, and leaves the others to the visitor.
  const client = Object.keys(clients).at(-1);
  if (level === "overload") {
    const setup = isFree ? RECIPES["overload-the-leader"].setups.textbook : [];
    const limits = setup.filter((line) => line.startsWith("set "));
    return [...limits, "load stop", `load writes ${RATES.overload}/s by ${client}`];
  }
  const isBusy = level === "busy";
  const isSpread = isBusy || settings.shards !== 1;
  // Without a capacity, no machine would ever look busy.
  const wanted = [
    ...(isBusy && !settings.capacity ? [`set capacity ${BUSY_CAPACITY}/s`, "set outstanding none"] : []),
    ...(isSpread && Number(settings.keys) < manyKeys() ? [`set keys ${manyKeys()}`] : []),
  ];
  const traffic = `${RATES[level]}/s${isSpread ? "" : ` on ${LOAD_KEY}`} by ${client}`;
  return [...ifFree(wanted), ...KINDS.map((kind) => `load ${kind}s ${traffic}`)];
}

/** Return the commands behind *Keep writing*. A system's client for reads, such as a consumer, mustn't write. @param {ClusterState} state */
export const steadyWrites = (state) =>
  loadCommands(state, "steady")
    .filter((line) => !line.startsWith("load reads"))
    .map((line) => (state.run.labels?.reader ? line.replace(/ by \d$/, " by 1") : line));

/** Show the run's level of load. @param {ClusterState} state */
export function showLoadLevel(state) {
  const intervals = Object.values(state.clients).flatMap(({ load }) => KINDS.map((kind) => load[kind]));
  const rate = Math.max(...intervals.map((us) => 1e6 / (us ?? Infinity)));
  const level =
    rate === 0 ? "off" : rate <= RATES.steady ? "gentle" : rate <= BUSY_CAPACITY ? "busy" : "overload";
  for (const radio of byId("load").querySelectorAll("input")) radio.checked = radio.value === level;
  const { capacity } = state.settings;
  const limit = capacity
    ? ` ${capital(withArticle(wordsOf(state).node))} can handle ${capacity} requests a second.`
    : "";
  setText(byId("load-hint"), loadHint(state) + limit);
}

/** Describe the background traffic, and who sends it. @param {ClusterState} state */
function loadHint({ clients }) {
  const busy = Object.keys(clients).filter(
    (client) => clients[client].load.write !== null || clients[client].load.read !== null,
  );
  if (busy.length === 0) return "No background traffic.";
  const who = busy.length === 1 ? `Client ${busy[0]} sends` : `Clients ${busy.join(", ")} send`;
  const isEveryone = busy.length === Object.keys(clients).length;
  return `${who} this traffic. ${isEveryone ? "You can still use them" : "The other clients are free for you"}.`;
}
