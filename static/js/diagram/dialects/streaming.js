/** Followers connect to their leader, which streams its log and tracks three positions for each. */
import { apart, lastIndex, replicaOf } from "../../core/state.js";
import { termWords, wordsOf } from "../../core/vocabulary.js";
import { label, leads } from "./neutral.js";
import { primary } from "./primary.js";

/**
 * Return the node that a follower is told to copy, which may be a follower too.
 * @param {ClusterState} state @param {string} node
 */
function sourceOf(state, node) {
  const { leader } = replicaOf(state, node);
  return leader !== null && leader in state.nodes && !leads(state, node) ? leader : null;
}

/** Return what a follower's source knows about their connection. @param {ClusterState} state @param {string} node */
function senderOf(state, node) {
  const source = sourceOf(state, node);
  return source === null ? undefined : replicaOf(state, source).senders?.[node];
}

/** @param {ClusterState} state @param {string} node @returns {Cascade | null} */
function cascade(state, node) {
  const upstream = sourceOf(state, node);
  if (upstream === null || leads(state, upstream)) return null;
  // An arrow across a split network would say that something still gets through.
  if (state.groups?.some((group) => group.includes(upstream) && !group.includes(node))) return null;
  return { upstream, isConnected: senderOf(state, node) !== undefined };
}

/**
 * Return the disk of a node that has slots, or that leads and can run out of room.
 * @param {ClusterState} state @param {string} node @returns {DiskUse | null}
 */
function disk(state, node) {
  const replica = replicaOf(state, node);
  const { recycled_index = 0, slots = {} } = replica.retention ?? {};
  const limit = state.nodes[node].settings["disk-size"] ?? state.settings["disk-size"] ?? 0;
  const size = leads(state, node) ? Number(limit) : 0;
  const used = Math.max(0, lastIndex(replica) - recycled_index);
  // The search index's slot has a mark of its own.
  return size > 0 || Object.keys(slots).some((name) => name !== "index") ? { used, size } : null;
}

/** Return a sentence for each disk and each slot. @param {ClusterState} state */
function retentionNotes(state) {
  return Object.keys(state.nodes).flatMap((node) => {
    const replica = replicaOf(state, node);
    const { used = 0, size = 0 } = disk(state, node) ?? {};
    const slots = Object.entries(replica.retention?.slots ?? {}).map(([name, index]) => {
      if (index === null) return `The slot for ${name} on ${node} is lost.`;
      const isRead = name === "index" && state.search_index?.source === node && leads(state, node);
      const activity = isRead || name in (replica.senders ?? {}) ? "active" : "inactive";
      return `The slot for ${name} on ${node} is ${activity} and keeps ${Math.max(0, lastIndex(replica) - index)} MB.`;
    });
    return [...(size > 0 ? [`${node}’s disk holds ${used} of ${size} MB.`] : []), ...slots];
  });
}

/** @type {Dialect} */
export const streaming = {
  ...primary,
  positionCount: 4,
  followerLevelSetting: "commit-level",
  rewindsOffline: true,
  feedsIndex: true,
  actions(state) {
    const { leader, follower } = wordsOf(state);
    return {
      rewind: `discards what the ${leader} doesn’t have`,
      "rewind-and-restart": `brings it back as the new ${leader}’s ${follower}`,
      rejoin: `points it at the new ${leader}`,
      rebuild: `copies the ${leader}’s data again`,
      "drop-slot": "stops keeping the log for it",
      cancel: "stops waiting, but doesn’t undo the write",
    };
  },
  status(state, node) {
    if (leads(state, node)) return termWords(state, replicaOf(state, node).term);
    const sender = senderOf(state, node);
    if (replicaOf(state, node).stopped) return `${wordsOf(state).log} is gone`;
    if (sender === undefined) return apart(state, node).extra > 0 ? "diverged" : "disconnected";
    if (sender.state === "catchup") return "catching up";
    return cascade(state, node) ? `via ${sourceOf(state, node)}` : sender.sync_state;
  },
  isAwaited(state, node) {
    const sender = leads(state, node) ? undefined : senderOf(state, node);
    return sender?.state === "streaming" && ["sync", "quorum"].includes(sender.sync_state);
  },
  isConnected: (state, leader, node) => node in (replicaOf(state, leader).senders ?? {}),
  positions(state, node) {
    const replica = replicaOf(state, node);
    const flush = { name: "flush", index: replica.flushed_index };
    if (leads(state, node)) return [{ name: "insert", index: lastIndex(replica) }, flush];
    const sent = senderOf(state, node)?.sent;
    return [
      { name: "sent", index: sent ?? 0, value: String(sent ?? "–") },
      { name: "write", index: lastIndex(replica) },
      flush,
      { name: "replay", index: replica.applied_index, isReadable: true },
    ];
  },
  cascade,
  disk,
  view(state) {
    const [leader] = state.leaders;
    const words = wordsOf(state);
    // A real server lists only its own connections. Those of followers are added, and marked.
    const sources = Object.keys(state.nodes).filter((node) => !leads(state, node));
    const senders = (leader ? [leader, ...sources] : sources).flatMap((source) =>
      Object.entries(replicaOf(state, source).senders ?? {}).map(([node, sender]) => ({
        head: node.toLowerCase() + (source === leader ? "" : ` (on ${source})`),
        sender,
      })),
    );
    const title = label(state, "status", "Connections") + (leader ? ` on ${leader}` : "");
    const note = (/** @type {string} */ last) => [...retentionNotes(state), last].join(" ").trim();
    if (senders.length === 0) {
      const why = leader ? `No ${words.follower} is connected.` : `No ${words.leader} is running.`;
      return { title, heads: [], rows: [], note: note(why) };
    }
    /** @param {keyof SenderState} field @param {string} neutral */
    const row = (field, neutral) => [
      label(state, field, neutral),
      ...senders.map(({ sender }) => sender[field]),
    ];
    return {
      title,
      heads: [label(state, "node", words.follower), ...senders.map(({ head }) => head)],
      rows: [
        row("state", "state"),
        row("sync_state", "mode"),
        row("sent", "sent"),
        row("write", "received"),
        row("flush", "flushed"),
        row("replay", "replayed"),
      ],
      note: note(label(state, "status_note", "")),
    };
  },
};
