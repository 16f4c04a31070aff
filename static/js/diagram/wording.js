/** How the diagram's labels are worded: what the clients are called, and what messages say. */
import { capital, spelled } from "../core/phrases.js";
import { hiddenBy } from "./look.js";

/** @import { Look } from "./look.js" */

/** The name of client 1 while it's the only one in use. */
const YOU = "you";
/** The label of an entry that holds no write. */
export const EMPTY_ENTRY = "–";
/** The same, or that of an entry that changes the members, such as `+D`. */
const BOOKKEEPING = /^(–|[-+−✓][A-Z])$/;

/** Return whether even fast traffic is drawn request by request: in slow motion, a sketch would wait long for its first flow. @param {ClusterState} state @param {Look} look */
export const drawsEachRequest = ({ traffic }, look) => look.isSketch && !traffic?.flows.length;

/** Return whether a client has asked for anything, or sends traffic. @param {ClientState} client */
export const isBusy = ({ last, load }) => Boolean(last !== null || load?.write || load?.read);

/** Return the clients to draw. While there's only "you", the others have no part yet. @param {ClusterState} state @param {Look} look */
export function clientsShown({ clients, run, recipe }, look) {
  // The step that's waiting for a press speaks of its client.
  const next = recipe?.press && recipe.press === recipe.aim?.verb ? recipe.aim.client : null;
  if (run?.names?.[1] === YOU)
    return Object.keys(clients).filter((id) => id === "1" || id === next || isBusy(clients[id]));
  // A story names the clients that have a part in it.
  const hasPart = (/** @type {string} */ id) =>
    look.shows.includes("clients") ||
    (!look.hidesIdleClients && !(look.isGradual && run?.names?.[1] && !run.names[id]));
  return Object.keys(clients).filter((id) => id === "1" || hasPart(id) || isBusy(clients[id]));
}

/** Return a client's name inside a sentence: `client 1`, `the shop`, `you`. @param {ClusterState} state @param {Look} look @param {string} id */
export const clientName = (state, look, id) => (look.hasNames && state.run?.names?.[id]) || `client ${id}`;

/** Return a client's name on its box: `Client 1`, `Shop`, `You`. @param {ClusterState} state @param {Look} look @param {string} id */
export function clientLabel(state, look, id) {
  const name = clientName(state, look, id);
  return capital(name.startsWith("the ") ? name.slice("the ".length) : name);
}

/** Return a client's name with the number that commands and Inspect use: `You (client 1)`, `Client 2`. @param {ClusterState} state @param {Look} look @param {string} id */
export const numberedLabel = (state, look, id) =>
  clientLabel(state, look, id) + (clientName(state, look, id) === `client ${id}` ? "" : ` (client ${id})`);

/** Return the label of a client's side of a split network. @param {ClusterState} state @param {Look} look @param {string} id */
export const sideLabel = (state, look, id) =>
  clientName(state, look, id) === YOU ? "Your side" : `${capital(clientName(state, look, id))}’s side`;

/** Return a sentence of the server's, with names for the clients if they have any. @param {{ text: string, named?: string }} sentence @param {Pick<Look, "hasNames">} [look] */
export const sentenceOf = ({ text, named }, { hasNames } = { hasNames: true }) => (hasNames && named) || text;

/** Return the words on a message, or nothing for one that isn't news. @param {MessageState} message @param {Look} look */
export function messageWords({ kind, label, source, success, count, routine, first, more = 0, value }, look) {
  if (routine || kind === "heartbeat" || (look.isSketch && !kind.startsWith("vote"))) return "";
  if (kind === "append") {
    if (count === 0) return ""; // One that only repeats an earlier message says nothing new.
    if (BOOKKEEPING.test(first ?? label) && hiddenBy(look).includes("bookkeeping"))
      return more > 0 ? "log update" : "";
    if (label === EMPTY_ENTRY) return look.isBare ? "" : `${source} leads`;
    if (first === EMPTY_ENTRY) return look.isPlain ? "log update" : `${more + 1} entries`;
  }
  if (kind === "reply" && value !== undefined) return `${source}: ${spelled(value)}`;
  if (kind === "reply") return success === false ? `${source} ${label}` : count > 0 ? `${source} ✓` : "";
  if (kind === "position") return `${source}: ${label}`; // It has no lane that would name its sender.
  if (kind === "vote-request") return `vote ${source}?`;
  if (kind === "vote") return `${source}: ${success ? "yes" : "no"}`;
  if (look.isPlain && first !== undefined) return `${first}, …`;
  return label;
}

/** Return ` under async` if writes got their OK before the mode was changed, or else nothing. @param {ClusterState} state @param {Operation[]} writes */
export function earlierMode({ run, settings }, writes) {
  const [mode, ...others] = new Set(writes.map(({ ok_under }) => ok_under));
  if (mode === undefined || others.length > 0 || mode === settings.replication) return "";
  return run.words ? " under the earlier settings" : ` under ${mode}`;
}

/**
 * Return the sentence about slow writes or a fallback; empty if the summary or the traffic has more to say.
 * @param {ClusterState} state @param {Parameters<typeof sentenceOf>[1]} [look]
 */
export function waitSentenceOf({ summary, traffic, wait }, look) {
  if (!wait) return "";
  if (summary?.operations.includes(wait.operation ?? 0) || (summary?.is_result && !summary.operations.length))
    return wait.is_stopped ? wait.says : `${sentenceOf(summary, look)} ${wait.says}`;
  const hasOtherCause = (traffic?.demand?.cause ?? "slow-writes") !== "slow-writes";
  return hasOtherCause || summary?.operations.length ? "" : wait.says;
}

/** Return the demand if its sentence has more to say than the summary. @param {ClusterState} state */
export function demandToTell({ summary, traffic }) {
  const demand = traffic?.demand ?? null;
  // The summary has more to say about a missing leader, a loss and a person's own request.
  const isCause = ![undefined, null, "no-leader"].includes(demand?.cause) && !summary?.operations.length;
  return isCause || summary?.is_aside !== false ? demand : null;
}
