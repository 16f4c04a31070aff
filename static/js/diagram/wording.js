// @ts-check
/** How the diagram's labels are worded: what the clients are called, and how much detail a page wants. */
import { capital, spelled } from "../core/phrases.js";

/** The name of client 1 while it's the only one in use. */
const YOU = "you";
/** The label of an entry that holds no write. */
const EMPTY_ENTRY = "–";

export const wording = {
  /** True if labels leave out what a plain lesson doesn't explain, such as timestamps and the numbers of followers. */
  isPlain: false,
  /** True if the logs also leave out their lag, and the labels of empty entries. */
  isBare: false,
  /** True if keys and values mean nothing to the reader: requests are dots, and a client only says how its last one went. */
  isSketch: false,
  /** False if clients keep their numbers even if they have names: commands need the numbers. */
  hasNames: true,
  /** True if a named client's box also has its number, because a text beside it uses numbers. */
  hasNumbers: false,
  /** True if every client but the first is left out until it has something to do. */
  hidesIdleClients: false,
};

/** Return whether even fast traffic is drawn request by request: in slow motion, a sketch would wait long for its first flow. @param {ClusterState} state */
export const drawsEachRequest = ({ traffic }) => wording.isSketch && !traffic?.flows.length;

/** Return the clients to draw. While there's only "you", the others have no part yet. @param {ClusterState} state */
export function clientsShown({ clients, run }) {
  if (run?.names?.[1] === YOU) return ["1"];
  const isBusy = (/** @type {ClientState} */ { last, load }) => last !== null || load.write || load.read;
  return Object.keys(clients).filter((id) => !wording.hidesIdleClients || id === "1" || isBusy(clients[id]));
}

/** Return a client's name inside a sentence: `client 1`, `the shop`, `you`. @param {ClusterState} state @param {string} id */
export const clientName = (state, id) => (wording.hasNames && state.run?.names?.[id]) || `client ${id}`;

/** Return a client's name on its box: `Client 1`, `Shop`, `You`. @param {ClusterState} state @param {string} id */
export function clientLabel(state, id) {
  const name = clientName(state, id);
  return capital(name.startsWith("the ") ? name.slice("the ".length) : name);
}

/** Return a client's name with the number that commands and Inspect use: `You (client 1)`, `Client 2`. @param {ClusterState} state @param {string} id */
export const numberedLabel = (state, id) =>
  clientLabel(state, id) + (clientName(state, id) === `client ${id}` ? "" : ` (client ${id})`);

/** Return the label of a client's side of a split network. @param {ClusterState} state @param {string} id */
export const sideLabel = (state, id) =>
  clientName(state, id) === YOU ? "Your side" : `${capital(clientName(state, id))}’s side`;

/** Return a sentence of the server's, with names for the clients if they have any. @param {{ text: string, named?: string }} sentence */
export const sentenceOf = ({ text, named }) => (wording.hasNames && named) || text;

/** Return the words on a message, or nothing for one that isn't news. @param {MessageState} message */
export function messageWords({ kind, label, source, success, count, routine, first, more = 0, value }) {
  if (routine || kind === "heartbeat" || (wording.isSketch && !kind.startsWith("vote"))) return "";
  if (kind === "append") {
    if (count === 0) return ""; // One that only repeats an earlier message says nothing new.
    if (label === EMPTY_ENTRY) return wording.isBare ? "" : `${source} leads`;
    if (first === EMPTY_ENTRY) return wording.isPlain ? "log update" : `${more + 1} entries`;
  }
  if (kind === "reply") return success === false ? `${source} ${label}` : count > 0 ? `${source} ✓` : "";
  if (kind === "position") return `${source}: ${label}`; // It has no lane that would name its sender.
  if (kind === "vote-request") return `vote ${source}?`;
  if (kind === "vote") return `${source}: ${success ? "yes" : "no"}`;
  if (wording.isPlain && first !== undefined) return `${first}, …`;
  return wording.isPlain && value !== undefined ? `it’s ${spelled(value)}` : label;
}
