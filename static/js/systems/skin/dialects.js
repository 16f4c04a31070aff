// @ts-check
/** What each kind of system calls its positions, and what its own status command would show. */
import { apart, lastIndex, replicaOf } from "../../core/store.js";

/** @param {ClusterState} state @param {string} node */
const leads = (state, node) => replicaOf(state, node).role === "leader";

/** @param {ClusterState} state */
const running = (state) => Object.keys(state.nodes).filter((node) => state.nodes[node].state !== "dead");

/** @param {ClusterState} state @param {string} node @param {string} name */
const settingOf = (state, node, name) => state.nodes[node].settings[name] ?? state.settings[name];

/** Return the node that a follower copies, if it's running and still leads. @param {ClusterState} state @param {string} node */
function upstreamOf(state, node) {
  const { leader } = replicaOf(state, node);
  return leader !== null && running(state).includes(leader) && leads(state, leader) ? leader : null;
}

const NO_VOTES = { "has it or voted": "has it", counted: "confirmed" };

// --- PostgreSQL ------------------------------------------------------------------------------------

/** Return a standby's row in its primary's `pg_stat_replication`. @param {ClusterState} state @param {string} node */
function senderOf(state, node) {
  const primary = upstreamOf(state, node);
  return primary === null ? undefined : replicaOf(state, primary).senders?.[node];
}

/** @type {Dialect} */
const STREAMING = {
  positionCount: 4,
  phrases: NO_VOTES,
  actions: {
    Promote: "pg_promote(): starts a new timeline",
    Rewind: "pg_rewind: discards what the primary doesn’t have",
    "Rewind and restart": "pg_rewind: it comes back as a standby",
    Rejoin: "points primary_conninfo at the new primary",
    Cancel: "pg_cancel_backend()",
  },
  logName: () => "WAL",
  status(state, node) {
    if (leads(state, node)) return `timeline ${replicaOf(state, node).term}`;
    const sender = senderOf(state, node);
    if (sender === undefined) return apart(state, node).extra > 0 ? "diverged" : "disconnected";
    return sender.state === "catchup" ? "catching up" : sender.sync_state;
  },
  isAwaited: (state, node) => ["sync", "quorum"].includes(STREAMING.status(state, node)),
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
    const [primary] = state.leaders;
    const senders = Object.entries((primary && replicaOf(state, primary).senders) || {});
    const title = `pg_stat_replication${primary ? ` on ${primary}` : ""}`;
    if (senders.length === 0)
      return {
        title,
        heads: [],
        rows: [],
        note: primary ? "No standby is connected." : "No primary is running.",
      };
    const row = (/** @type {keyof SenderState} */ field, suffix = "") => [
      field + suffix,
      ...senders.map(([, sender]) => sender[field]),
    ];
    return {
      title,
      heads: ["application_name", ...senders.map(([node]) => node.toLowerCase())],
      rows: [row("state"), row("sync_state"), row("flush", "_lsn"), row("replay", "_lsn")],
      note: "Positions count records here. A real LSN counts bytes.",
    };
  },
};

// --- MySQL and MariaDB -----------------------------------------------------------------------------

/** @param {ClusterState} state @param {string | null} source */
const isSemiSync = (state, source) =>
  source !== null &&
  settingOf(state, source, "replication") === "semi-sync" &&
  replicaOf(state, source).semi_sync?.needed !== 0;

/** Return whether an error has stopped a replica's receiver. Other errors stop its applier. @param {Replica} replica */
const isRefused = ({ stopped }) => stopped === "diverged" || stopped === "purged";

/**
 * @param {Record<"source" | "replica" | "retrieved" | "executed" | "repoint", string>} names as the server spells them
 * @returns {Dialect}
 */
const binaryLog = (names) => ({
  positionCount: 2,
  phrases: NO_VOTES,
  actions: {
    Promote: "stops replicating and takes the writes",
    Rejoin: names.repoint,
    Cancel: "KILL",
  },
  logName: (state, node) => (leads(state, node) ? "binary log" : "relay log"),
  status(state, node) {
    if (leads(state, node)) return isSemiSync(state, node) ? "semi-sync" : "async";
    if (replicaOf(state, node).stopped) return "stopped";
    if (upstreamOf(state, node) === null) return "disconnected";
    return this.isAwaited(state, node) ? "semi-sync" : "async";
  },
  isAwaited: (state, node) =>
    isSemiSync(state, upstreamOf(state, node)) &&
    settingOf(state, node, "follower-confirms") === true &&
    !isRefused(replicaOf(state, node)),
  isConnected: (state, leader, node) =>
    replicaOf(state, node).leader === leader && !isRefused(replicaOf(state, node)),
  positions(state, node) {
    const replica = replicaOf(state, node);
    const { gtids, applied_index: index } = replica;
    const executed = {
      name: names.executed,
      short: "executed",
      index,
      value: gtids?.executed || "–",
      isReadable: true,
    };
    if (leads(state, node)) return [executed];
    return [
      {
        name: names.retrieved,
        short: "received",
        index: lastIndex(replica),
        value: gtids?.retrieved || "–",
      },
      executed,
    ];
  },
  view(state) {
    const replicas = running(state).filter((node) => !leads(state, node));
    /** @param {string} name @param {(replica: Replica, node: string) => string} value */
    const row = (name, value) => [name, ...replicas.map((node) => value(replicaOf(state, node), node))];
    const rows = [
      row(`${names.source}_Host`, ({ leader }) => leader ?? "–"),
      row(`${names.replica}_IO_Running`, (replica, node) =>
        isRefused(replica) ? "No" : upstreamOf(state, node) ? "Yes" : "Connecting",
      ),
      row(`${names.replica}_SQL_Running`, (replica) =>
        replica.stopped && !isRefused(replica) ? "No" : "Yes",
      ),
    ];
    const [source] = state.leaders;
    const notes = replicas.flatMap((node) => {
      const { stopped } = replicaOf(state, node);
      return stopped ? `${node} has stopped: ${stopped}.` : [];
    });
    if (source !== null)
      notes.push(
        `Rpl_semi_sync_${names.source.toLowerCase()}_status on ${source}: ${isSemiSync(state, source) ? "ON" : "OFF"}`,
      );
    return {
      title: "SHOW REPLICA STATUS",
      heads: ["on", ...replicas],
      rows: replicas.length > 0 ? rows : [],
      note: [replicas.length > 0 ? [] : "No replica is running.", notes].flat().join(" "),
    };
  },
});

/** By the setting `transaction-ids`. @type {Record<string, Dialect | undefined>} */
const BINARY_LOGS = {
  sets: binaryLog({
    source: "Source",
    replica: "Replica",
    retrieved: "received GTIDs",
    executed: "gtid_executed",
    repoint: "CHANGE REPLICATION SOURCE TO",
  }),
  sequence: binaryLog({
    source: "Master",
    replica: "Slave",
    retrieved: "Gtid_IO_Pos",
    executed: "gtid_current_pos",
    repoint: "CHANGE MASTER TO",
  }),
};

// --- Kafka -----------------------------------------------------------------------------------------

/** @type {Dialect} */
const FETCHING = {
  positionCount: 2,
  fetches: true,
  phrases: { ...NO_VOTES, "on disk": "in the log file" }, // Kafka leaves flushing to the operating system.
  actions: {
    Promote: "an unclean election, if it isn’t in sync",
    "Switch over": "makes it the preferred leader",
  },
  logName: () => "log",
  status(state, node) {
    if (leads(state, node)) return `epoch ${replicaOf(state, node).term}`;
    return this.isAwaited(state, node) ? "in sync" : "out of sync";
  },
  isAwaited: (state, node) => state.assignments[0]?.in_sync.includes(node),
  isConnected: (state, leader, node) =>
    state.nodes[node].state !== "dead" && replicaOf(state, node).leader === leader,
  positions: (state, node) => [
    { name: "log end offset", short: "end", index: lastIndex(replicaOf(state, node)) },
    {
      name: "high watermark",
      short: "watermark",
      index: replicaOf(state, node).commit_index,
      isReadable: true,
    },
  ],
  view: ({ assignments }) => ({
    title: "kafka-topics.sh --describe",
    heads: ["Leader", "Replicas", "Isr", "Elr"],
    rows: assignments.map(({ leader, replicas, in_sync, eligible }) => [
      leader ?? "none",
      ...[replicas, in_sync, eligible].map((nodes) => nodes.join(",") || "–"),
    ]),
    note: "Isr: in-sync replicas. Elr: out of sync, but still safe to elect.",
  }),
};

// --- etcd ------------------------------------------------------------------------------------------

/** @type {Dialect} */
const VOTING = {
  positionCount: 2,
  actions: { "Switch over": "etcdctl move-leader" },
  logName: () => "Raft log",
  status: (state, node) => `term ${replicaOf(state, node).term}`,
  isAwaited: (state, node) => replicaOf(state, node).voter,
  isConnected: () => true,
  positions: (state, node) => [
    { name: "commit index", short: "commit", index: replicaOf(state, node).commit_index },
    {
      name: "applied index",
      short: "applied",
      index: replicaOf(state, node).applied_index,
      isReadable: true,
    },
  ],
  view: (state) => ({
    title: "etcdctl endpoint status",
    heads: ["ENDPOINT", "IS LEADER", "RAFT TERM", "RAFT INDEX"],
    rows: running(state).map((node) => {
      const { term, commit_index } = replicaOf(state, node);
      return [node, String(leads(state, node)), term, commit_index];
    }),
  }),
};

/** Return the dialect that fits how a cluster replicates. @param {ClusterState} state @returns {Dialect} */
export function dialectOf({ settings }) {
  if (settings.protocol === "primary") return BINARY_LOGS[String(settings["transaction-ids"])] ?? STREAMING;
  return settings.protocol === "fetch" ? FETCHING : VOTING;
}
