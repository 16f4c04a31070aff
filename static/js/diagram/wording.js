// @ts-check
/** How the diagram's labels are worded: what the clients are called, and how much detail a page wants. */
import { capital } from "../core/phrases.js";

/** The name of client 1 while it's the only one in use. */
const YOU = "you";

export const wording = {
  /** True if labels leave out what a story doesn't explain, such as timestamps and the numbers of followers. */
  isPlain: false,
  /** True if the logs also leave out their lag, and the labels of empty entries. */
  isBare: false,
  /** False if clients keep their numbers even if they have names: commands need the numbers. */
  hasNames: true,
};

/** Return the clients to draw. While there's only "you", the others have no part yet. @param {ClusterState} state */
export const clientsShown = ({ clients, run }) => (run?.names?.[1] === YOU ? ["1"] : Object.keys(clients));

/** Return a client's name inside a sentence: `client 1`, `the shop`, `you`. @param {ClusterState} state @param {string} id */
export const clientName = (state, id) => (wording.hasNames && state.run?.names?.[id]) || `client ${id}`;

/** Return a client's name on its box: `Client 1`, `Shop`, `You`. @param {ClusterState} state @param {string} id */
export function clientLabel(state, id) {
  const name = clientName(state, id);
  return capital(name.startsWith("the ") ? name.slice("the ".length) : name);
}

/** Return the label of a client's side of a split network. @param {ClusterState} state @param {string} id */
export const sideLabel = (state, id) =>
  clientName(state, id) === YOU ? "Your side" : `${capital(clientName(state, id))}’s side`;

/** Return a sentence of the server's, with names for the clients if they have any. @param {{ text: string, named?: string }} sentence */
export const sentenceOf = ({ text, named }) => (wording.hasNames && named) || text;
