// @ts-check
/** The choice of background load: off, gentle or busy. */
import { byId, setText } from "../core/dom.js";

/** Load levels: operations per second and client, as in the `load` command. */
const LOADS = { gentle: 0.5, busy: 8 };
/** Above this many operations per second, a client counts as busy. */
const GENTLE_MAX = 2;

/** The key used by background traffic, so that the visitor's own keys stay untouched. */
export const LOAD_KEY = "y";

/** Return the commands that set the load to a level. @param {ClusterState} state @param {string} level */
export function loadCommands({ clients, settings }, level) {
  if (level === "off") return ["load stop"];
  const rate = LOADS[level === "busy" ? "busy" : "gentle"];
  // Background traffic uses the last client, and leaves the others to the visitor.
  const client = Object.keys(clients).at(-1) ?? "1";
  const keys = settings.shards === 1 ? ` on ${LOAD_KEY}` : "";
  return ["writes", "reads"].map((kind) => `load ${kind} ${rate}/s${keys} by ${client}`);
}

/** Show the run's level of load. @param {ClusterState} state */
export function showLoadLevel(state) {
  const busiest = Math.min(
    ...Object.values(state.clients).flatMap(({ load }) => [load.write ?? Infinity, load.read ?? Infinity]),
  );
  const level = busiest === Infinity ? "off" : busiest >= 1e6 / GENTLE_MAX ? "gentle" : "busy";
  for (const radio of byId("load").querySelectorAll("input")) radio.checked = radio.value === level;
  setText(byId("load-hint"), loadHint(state));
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
