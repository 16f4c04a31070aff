/** The nodes that have a lane, and what each of them is counting: votes, copies or a quorum's answers. */
import { lastIndex, majority, replicaOf } from "../../core/state.js";
import { dialectOf } from "../../core/vocabulary.js";

/**
 * `open`: no answer yet. `given`: it has voted or holds the entry, and the speaker hasn't heard. `counted`:
 * the speaker knows. `refused`: it voted no. `gone`: it's dead.
 * @typedef {"open" | "given" | "counted" | "refused" | "gone"} Mark
 */

/**
 * @typedef {object} Tally
 * @property {"votes" | "copies" | "quorum"} kind
 * @property {Record<string, Mark>} marks by node
 * @property {number} count
 * @property {number} voters
 * @property {number} needed for a majority
 * @property {string} what the write's label, `R = 2` for a quorum, or empty for votes
 * @property {number | null} operation the write
 * @property {boolean} isMet elected, or told OK with a majority behind it
 */

/** How far back to look for a write that isn't background traffic. */
const ENTRIES_MAX = 60;

/**
 * Return the nodes that have a lane, by lane. A dead leader keeps the first one until another node speaks.
 * @param {ClusterState} state @returns {{ node: string, lane: number }[]}
 */
export function speakersOf(state) {
  const nodes = Object.keys(state.nodes);
  if (nodes.length === 1) return [];
  const speakers = nodes
    .flatMap((node) => {
      const { lane } = replicaOf(state, node);
      return lane === null ? [] : [{ node, lane }];
    })
    .sort((a, b) => a.lane - b.lane);
  if (speakers.length > 0) return speakers;
  const dead = nodes.filter((node) => isSilent(state, node));
  const [newest] = dead.sort((a, b) => replicaOf(state, b).term - replicaOf(state, a).term);
  return newest === undefined ? [] : [{ node: newest, lane: 0 }];
}

/** Return the other nodes that ask for votes. @param {ClusterState} state @param {string} node */
export const rivalsOf = (state, node) =>
  speakersOf(state)
    .filter((each) => each.node !== node)
    .map((each) => replicaOf(state, each.node))
    .filter(({ role }) => role === "candidate");

/** Return the class for a candidate with a rival in a later term, or nothing. @param {ClusterState} state @param {string} node */
export function overtaken(state, node) {
  const { role, term } = replicaOf(state, node);
  return role === "candidate" && rivalsOf(state, node).some((rival) => rival.term > term) ? " overtaken" : "";
}

/** Return a speaker's role. Without leaders, the node that has a request does a leader's job for it. @param {ClusterState} state @param {string} node */
export const roleOf = (state, node) => (dialectOf(state).hasEquals ? "leader" : replicaOf(state, node).role);

/** Return whether a node died as a leader. @param {ClusterState} state @param {string} node */
export const isSilent = (state, node) =>
  state.nodes[node].state === "dead" && replicaOf(state, node).role === "leader";

/** Return what a speaker is collecting, or null if nothing. @param {ClusterState} state @param {string} speaker @returns {Tally | null} */
export function tallyOf(state, speaker) {
  const replica = replicaOf(state, speaker);
  if (replica.quorum) return quorumOf(state, replica.quorum);
  const entry = replica.role === "leader" ? newestWrite(state, replica) : undefined;
  if (entry === undefined && (replica.votes.length === 0 || isWriteDue(state, replica))) return null;
  if (entry === undefined && replica.role === "leader" && !hasSameVoters(state, replica)) return null;
  const { voters, needed } = majority(state);
  /** @type {Record<string, Mark>} */
  const marks = {};
  for (const node in state.nodes) {
    const mark =
      entry === undefined ? voteOf(replica, speaker, node) : copyOf(state, replica, speaker, node, entry);
    marks[node] = mark === "open" && state.nodes[node].state === "dead" ? "gone" : mark;
  }
  const count = Object.keys(marks).filter(
    (node) => marks[node] === "counted" && replicaOf(state, node).voter,
  ).length;
  // A full count from before a partition would look as if everyone still answered.
  if (entry !== undefined && count === voters && state.groups) return null;
  const operation = entry?.operation ?? null;
  const isMet =
    operation === null
      ? replica.role === "leader"
      : count >= needed && state.operations[operation].acknowledged_us !== null;
  return {
    kind: entry === undefined ? "votes" : "copies",
    marks,
    count,
    voters,
    needed,
    what: entry?.label ?? "",
    operation,
    isMet,
  };
}

/** @param {ClusterState} state @param {NonNullable<Replica["quorum"]>} quorum @returns {Tally} */
function quorumOf({ nodes, operations }, { operation, heard, needed }) {
  /** @type {Record<string, Mark>} */
  const marks = {};
  for (const node in nodes)
    marks[node] = heard.includes(node) ? "counted" : nodes[node].state === "dead" ? "gone" : "open";
  const [count, what] = [heard.length, `${operations[operation]?.kind === "read" ? "R" : "W"} = ${needed}`];
  const voters = Object.keys(nodes).length;
  return { kind: "quorum", marks, count, voters, needed, what, operation, isMet: count >= needed };
}

/** Return whether the voters are still those of a leader's election. If not, 2 of 3 would read as 2 of 5. @param {ClusterState} state @param {Replica} leader */
const hasSameVoters = (state, { electorate }) =>
  Object.keys(state.nodes).every((node) => replicaOf(state, node).voter === electorate.includes(node)) &&
  electorate.every((node) => node in state.nodes);

/** Return whether a settled leader is about to get a write, so that its votes would pass for copies. @param {ClusterState} state @param {Replica} replica */
function isWriteDue({ clients, operations }, { role, log, term, commit_index }) {
  if (role !== "leader" || !log.some((entry) => entry.term === term && entry.index <= commit_index))
    return false;
  return Object.values(clients).some(({ load, last }) => {
    const operation = last === null ? undefined : operations[last];
    return load.write === null && operation?.outcome === "pending" && operation.kind !== "read";
  });
}

/** Return a leader's newest write in its own term that isn't background traffic. @param {ClusterState} state @param {Replica} replica */
function newestWrite(state, { log, term }) {
  for (let position = log.length - 1; position >= Math.max(0, log.length - ENTRIES_MAX); position--) {
    const entry = log[position];
    if (entry.term !== term) return undefined;
    const operation = entry.operation === null ? undefined : state.operations[entry.operation];
    if (operation !== undefined && state.clients[operation.client]?.load.write === null) return entry;
  }
  return undefined;
}

/** @param {Replica} replica @param {string} speaker @param {string} node @returns {Mark} */
function voteOf(replica, speaker, node) {
  if (node === speaker || replica.votes.includes(node)) return "counted";
  if (replica.ballots[node] === undefined) return "open";
  return replica.ballots[node] ? "given" : "refused";
}

/** @param {ClusterState} state @param {Replica} replica the leader's @param {string} speaker @param {string} node @param {Entry} entry @returns {Mark} */
function copyOf(state, replica, speaker, node, entry) {
  if (!holds(state, node, entry)) return "open";
  return node === speaker || (replica.progress[node]?.held ?? 0) >= entry.index ? "counted" : "given";
}

/** Return whether a node holds an entry at the level that counts towards an OK. @param {ClusterState} state @param {string} node @param {Entry} entry */
function holds(state, node, { index, term }) {
  const replica = replicaOf(state, node);
  const level = (replica.role !== "leader" && dialectOf(state).followerLevelSetting) || "level";
  const end = {
    received: lastIndex(replica),
    flushed: replica.flushed_index,
    applied: replica.applied_index,
  }[String(state.settings[level])];
  return (
    index <= (end ?? replica.flushed_index) &&
    replica.log[index - (replica.log[0]?.index ?? 1)]?.term === term
  );
}
