/** Followers copy transactions with global IDs into a relay log, and apply them from there. */
import { capital } from "../../core/phrases.js";
import { lastIndex, replicaOf } from "../../core/state.js";
import { wordsOf } from "../../core/vocabulary.js";
import { label, leads, running, upstreamOf } from "./neutral.js";
import { primary } from "./primary.js";

/** @param {ClusterState} state @param {string} node @param {string} name */
const settingOf = (state, node, name) => state.nodes[node].settings[name] ?? state.settings[name];

/** @param {ClusterState} state @param {string | null} leader */
const isSemiSync = (state, leader) =>
  leader !== null &&
  settingOf(state, leader, "replication") === "semi-sync" &&
  replicaOf(state, leader).semi_sync?.needed !== 0;

/** Return whether an error has stopped a follower's receiver. Other errors stop its applier. @param {Replica} replica */
const isRefused = ({ stopped }) => stopped === "diverged" || stopped === "purged";

/** @type {Dialect["isAwaited"]} */
const isAwaited = (state, node) =>
  isSemiSync(state, upstreamOf(state, node)) &&
  settingOf(state, node, "follower-confirms") === true &&
  !isRefused(replicaOf(state, node));

/** @type {Dialect} */
export const binlog = {
  ...primary,
  actions: (state) => ({
    promote: "stops replicating and takes the writes",
    rejoin: `points it at the new ${wordsOf(state).leader}`,
    cancel: "ends the client’s connection",
  }),
  logName: (state, node) => (leads(state, node) ? "binary log" : "relay log"),
  status(state, node) {
    if (leads(state, node)) return isSemiSync(state, node) ? "semi-sync" : "async";
    if (replicaOf(state, node).stopped) return "stopped";
    if (upstreamOf(state, node) === null) return "disconnected";
    return isAwaited(state, node) ? "semi-sync" : "async";
  },
  isAwaited,
  isConnected: (state, leader, node) =>
    replicaOf(state, node).leader === leader && !isRefused(replicaOf(state, node)),
  positions(state, node) {
    const replica = replicaOf(state, node);
    const { gtids, applied_index: index } = replica;
    const executed = {
      name: label(state, "executed", "executed"),
      short: "executed",
      index,
      value: gtids?.executed || "–",
      isReadable: true,
    };
    const received = {
      name: label(state, "received", "received"),
      short: "received",
      index: lastIndex(replica),
      value: gtids?.retrieved || "–",
    };
    return leads(state, node) ? [executed] : [received, executed];
  },
  view(state) {
    const words = wordsOf(state);
    const followers = running(state).filter((node) => !leads(state, node));
    /** @param {string} name @param {(replica: Replica, node: string) => string} value */
    const row = (name, value) => [name, ...followers.map((node) => value(replicaOf(state, node), node))];
    const rows = [
      row(label(state, "leader", capital(words.leader)), ({ leader }) => leader ?? "–"),
      row(label(state, "receiving", "Receiving"), (replica, node) =>
        isRefused(replica) ? "No" : upstreamOf(state, node) ? "Yes" : "Connecting",
      ),
      row(label(state, "applying", "Applying"), (replica) =>
        replica.stopped && !isRefused(replica) ? "No" : "Yes",
      ),
    ];
    const [leader] = state.leaders;
    const notes = followers.flatMap((node) => {
      const { stopped } = replicaOf(state, node);
      return stopped ? `${node} has stopped: ${stopped}.` : [];
    });
    if (followers.length === 0) notes.push(`No ${words.follower} is running.`);
    const semiSync = label(state, "semi_sync", "Semi-sync");
    if (leader !== null) notes.push(`${semiSync} on ${leader}: ${isSemiSync(state, leader) ? "ON" : "OFF"}`);
    return {
      title: label(state, "status", "Replication status"),
      heads: ["on", ...followers],
      rows: followers.length > 0 ? rows : [],
      note: notes.join(" "),
    };
  },
};
