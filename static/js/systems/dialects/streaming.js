// @ts-check
/** Followers connect to their leader, which streams its log and tracks three positions for each. */
import { apart, lastIndex, replicaOf, termWords, wordsOf } from "../../core/store.js";
import { label, leads, upstreamOf } from "./neutral.js";
import { primary } from "./primary.js";

/** Return what a follower's leader knows about their connection. @param {ClusterState} state @param {string} node */
function senderOf(state, node) {
  const leader = upstreamOf(state, node);
  return leader === null ? undefined : replicaOf(state, leader).senders?.[node];
}

/** @type {Dialect} */
export const streaming = {
  ...primary,
  positionCount: 4,
  followerLevelSetting: "commit-level",
  rewindsOffline: true,
  actions(state) {
    const { leader, follower } = wordsOf(state);
    return {
      rewind: `discards what the ${leader} doesn’t have`,
      "rewind-and-restart": `brings it back as the new ${leader}’s ${follower}`,
      rejoin: `points it at the new ${leader}`,
      cancel: "stops waiting, but doesn’t undo the write",
    };
  },
  status(state, node) {
    if (leads(state, node)) return termWords(replicaOf(state, node).term, "", state);
    const sender = senderOf(state, node);
    if (sender === undefined) return apart(state, node).extra > 0 ? "diverged" : "disconnected";
    return sender.state === "catchup" ? "catching up" : sender.sync_state;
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
  view(state) {
    const [leader] = state.leaders;
    const words = wordsOf(state);
    const senders = Object.entries((leader && replicaOf(state, leader).senders) || {});
    const title = label(state, "status", "Connections") + (leader ? ` on ${leader}` : "");
    if (senders.length === 0) {
      const note = leader ? `No ${words.follower} is connected.` : `No ${words.leader} is running.`;
      return { title, heads: [], rows: [], note };
    }
    /** @param {keyof SenderState} field @param {string} neutral */
    const row = (field, neutral) => [
      label(state, field, neutral),
      ...senders.map(([, sender]) => sender[field]),
    ];
    return {
      title,
      heads: [label(state, "node", words.follower), ...senders.map(([node]) => node.toLowerCase())],
      rows: [
        row("state", "state"),
        row("sync_state", "mode"),
        row("sent", "sent"),
        row("write", "received"),
        row("flush", "flushed"),
        row("replay", "replayed"),
      ],
      note: label(state, "status_note", ""),
    };
  },
};
