/** Describes a client's read for the picture: its progress, its answer, and the value to compare that with. */
import { assignment, spelled } from "../../core/phrases.js";
import { operationWords } from "../../core/vocabulary.js";

/** @import { Look } from "../look.js" */

/**
 * @typedef {object} Reading
 * @property {Operation} read
 * @property {string} node the one that was asked last
 * @property {{ label: string, version: number } | null} answer from the moment at which it leaves the node
 * @property {boolean} isWaiting true while the node has the question, and hasn't answered
 */
/** @typedef {{ shape: "written" | "found" | "open", label: string, titles: string[], tone: string }} Slot a chip in a client's box, below a few words */

/** Return the operations that somebody asked for, oldest first. @param {ClusterState} state @param {string} [client] */
export const askedBy = ({ operations }, client) =>
  Object.values(operations).filter(
    (each) => !each.background && (client === undefined || each.client === client),
  );

/** Return whether the clients need room for what they've read. @param {ClusterState} state @param {Look} look */
export const hasReads = (state, look) => !look.isSketch && askedBy(state).some(({ kind }) => kind === "read");

/** @param {string} key @param {string | null | undefined} value */
export const foundWords = (key, value) =>
  typeof value === "string" ? assignment(key, value) : `no ${spelled(key)}`;

/** Return the read that a message answers, if it does. @param {ClusterState} state @param {MessageState} message */
export function readAnsweredBy({ operations }, { kind, operation }) {
  const read = operations[operation ?? -1];
  return kind === "ok" && read?.kind === "read" ? read : undefined;
}

/** Return a client's read, if that's the last thing it asked for. @param {ClusterState} state @param {string} client @returns {Reading | null} */
export function readingOf(state, client) {
  const read = askedBy(state, client).at(-1);
  if (read?.kind !== "read") return null;
  const { id, key, outcome, result, version, target } = read;
  if (outcome !== "pending") {
    const answer = outcome === "ok" ? { label: foundWords(key, result), version } : null;
    return { read, node: read.node ?? target, answer, isWaiting: false };
  }
  const message = Object.values(state.messages).findLast(({ operation }) => operation === id);
  const answer =
    message?.kind === "ok" ? { label: foundWords(key, message.value), version: message.version ?? 0 } : null;
  return { read, node: target, answer, isWaiting: message === undefined };
}

/** @param {Operation} write @returns {Slot} */
function writtenSlot(write) {
  const ends = { ok: "OK", pending: "no OK yet", unknown: "no answer", failed: "failed" };
  const end = write.lost ? "lost" : ends[write.outcome];
  const tone = write.lost || write.outcome === "failed" ? "bad" : write.outcome === "ok" ? "good" : "doubt";
  return { shape: "written", label: operationWords(write), titles: [`wrote, ${end}`, end], tone };
}

/** @param {Reading} reading @returns {Slot} */
function readSlot({ read, node, answer, isWaiting }) {
  const open = { shape: /** @type {const} */ ("open"), label: `${spelled(read.key)}?` };
  if (read.outcome === "pending")
    return {
      ...open,
      titles: [`${isWaiting ? "waiting for" : "reading from"} ${node}`, `asks ${node}`],
      tone: "",
    };
  if (read.outcome === "unknown") return { ...open, titles: ["no answer"], tone: "doubt" };
  if (answer === null) return { ...open, titles: ["read refused", "refused"], tone: "bad" };
  const titles = read.stale ? ["read, stale", "stale"] : [`read from ${node}`, `from ${node}`, node];
  return { shape: "found", label: answer.label, titles, tone: read.stale ? "bad" : "" };
}

/**
 * Return the chips that a client holds: its read, after its own write of that key or else its previous reads. A client
 * that has only written holds its write while another one reads that key.
 * @param {ClusterState} state @param {string} client @param {Look} look @returns {Slot[]}
 */
export function slotsOf(state, client, look) {
  const own = look.isSketch ? [] : askedBy(state, client);
  const [last, reading] = [own.at(-1), readingOf(state, client)];
  if (last === undefined) return [];
  if (reading === null) {
    const isRead = askedBy(state).some(
      ({ id, kind, key }) => kind === "read" && key === last.key && id > last.id,
    );
    return isRead && last.outcome === "ok" ? [writtenSlot(last)] : [];
  }
  const earlier = own.slice(0, -1).filter(({ key }) => key === last.key);
  const lastWrite = Object.values(state.operations).findLast(
    (each) => each.client === client && each.key === last.key && each.kind !== "read" && each.id < last.id,
  );
  // Once its own traffic has overwritten a client's write, that's nothing to compare a read with.
  const write = lastWrite?.background ? undefined : lastWrite;
  const isSeries = look.shows.includes("reads");
  /** @type {Slot[]} */
  const reads = earlier
    .filter(({ kind, outcome }) => kind === "read" && outcome === "ok")
    .slice(isSeries ? -2 : -1)
    .map((read) =>
      readSlot({
        read,
        node: read.node ?? "",
        answer: { label: foundWords(read.key, read.result), version: 0 },
        isWaiting: false,
      }),
    );
  if (reads.length > 0 && (isSeries || !write)) return [...reads, readSlot(reading)];
  return write ? [writtenSlot(write), readSlot(reading)] : [readSlot(reading)];
}
