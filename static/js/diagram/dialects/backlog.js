/** A leader streams its writes from memory and keeps the newest in a backlog. Sentinels may replace it. */
import { lastIndex, replicaOf } from "../../core/state.js";
import { wordsOf } from "../../core/vocabulary.js";
import { label, leads, neutral, running } from "./neutral.js";

/** The size of a write, as in `BACKLOG_ENTRY_BYTES`. */
const ENTRY_BYTES = 1024;

/** @param {ClusterState} state @param {string} node */
const offsetOf = (state, node) => lastIndex(replicaOf(state, node)) * ENTRY_BYTES;

/** @param {ClusterState} state @param {string} node */
function status(state, node) {
  const { link = "down", good = [], needed = 0 } = replicaOf(state, node).info ?? {};
  if (!leads(state, node)) return { up: "link up", down: "link down", sync: "full resync" }[link];
  if (good.length < needed) return label(state, "refusing", "refusing");
  const settings = { ...state.settings, ...state.nodes[node].settings };
  return settings["append-file"] ? "AOF on" : settings.snapshots === "none" ? "memory only" : "AOF off";
}

/** @type {Dialect} */
export const backlog = {
  ...neutral,
  positionCount: 1,
  isRepairedByHand: true,
  lacks: ["cas"],
  actions: (state) => ({
    promote: "it stops copying, and takes writes",
    rejoin: `points it at the new ${wordsOf(state).leader}`,
  }),
  logName: () => "stream",
  status,
  isAwaited: (state) => state.settings.replication === "semi-sync",
  isConnected: (state, leader, node) =>
    replicaOf(state, node).leader === leader && replicaOf(state, node).info?.link === "up",
  positions: (state, node) => [
    {
      name: "offset",
      index: lastIndex(replicaOf(state, node)),
      value: offsetOf(state, node).toLocaleString("en"),
      isReadable: true,
    },
  ],
  view(state) {
    const [nodes, words] = [running(state), wordsOf(state)];
    /** @param {string} name @param {(replica: Replica, node: string) => string | number | undefined} value */
    const row = (name, value) => [name, ...nodes.map((node) => value(replicaOf(state, node), node) ?? "–")];
    /** @param {Replica} replica @param {string | null} value */
    const ifFollower = ({ role }, value) => (role === "leader" ? undefined : (value ?? undefined));
    return {
      title: label(state, "status", "Replication status"),
      heads: ["on", ...nodes],
      rows: [
        row("role", ({ role }) => (role === "leader" ? words.leader : words.follower)),
        row(label(state, "leader", words.leader), (replica) => ifFollower(replica, replica.leader)),
        row(label(state, "link", "link"), (replica) =>
          ifFollower(replica, replica.info?.link === "up" ? "up" : "down"),
        ),
        row(label(state, "connected", "connected"), ({ info }) => info?.connected.length),
        row(label(state, "offset", "offset"), (_, node) => offsetOf(state, node)),
        row(label(state, "full_copies", "full resyncs"), ({ info }) => info?.sync_full),
        row(label(state, "partial_copies", "partial resyncs"), ({ info }) => info?.sync_partial_ok),
      ],
      note: label(state, "status_note", ""),
    };
  },
};
