/** Reads facts from a run's state. */

/**
 * Return the cue that covers a time, out of one and those that follow it.
 * @template {{ until_us: number, then: Cue | null }} Cue
 * @param {Cue | null | undefined} cue @param {number} us @returns {Cue | null}
 */
export function cueAt(cue, us) {
  while (cue && us >= cue.until_us) cue = cue.then;
  return cue ?? null;
}

/** Return the cues that set the speed of playback. @param {ClusterState | null} state @returns {PaceState | null} */
export const paceOf = (state) => state?.timing ?? state?.pace ?? state?.moment ?? null;

/** @type {WeakMap<ClusterState, ClusterState[]>} */
const parts = new WeakMap();

/**
 * Return one shard as if it were the whole cluster, so that no widget has to know of shards.
 * @param {ClusterState} state @param {number} shard @returns {ClusterState}
 */
export function ofShard(state, shard) {
  if (!(shard > 0 || state.leaders?.length > 1 || state.settings?.["replication-factor"])) return state;
  /** @type {<T>(all: Record<string, T>, change: (each: T) => T | false | null) => Record<string, T>} */
  const keep = (all, change) =>
    Object.fromEntries(
      Object.entries(all)
        .map(([name, each]) => [name, change(each)])
        .filter(([, each]) => each),
    );
  const isOwn = (/** @type {{ shard: number, kind: string }} */ each) =>
    each.shard === shard && each.kind !== "keys";
  const known = parts.get(state) ?? [];
  parts.set(state, known);
  return (known[shard] ??= {
    ...state,
    leaders: [state.leaders[shard] ?? null],
    majorities: state.majorities?.slice(shard, shard + 1),
    actors: keep(state.actors ?? {}, (each) => ({
      ...each,
      status: each.status.by_shard?.[shard] ?? each.status,
    })),
    assignments: state.assignments?.slice(shard, shard + 1),
    nodes: keep(state.nodes, (node) => node.replicas[shard] && { ...node, replicas: [node.replicas[shard]] }),
    clients: keep(state.clients, (client) => ({
      ...client,
      knows: [client.knows[shard]],
      noticed_us: [client.noticed_us[shard]],
      cached_until_us: [client.cached_until_us[shard]],
    })),
    operations: keep(state.operations, (each) => isOwn(each) && each),
    messages: keep(state.messages, (each) => isOwn(each) && each),
    traffic: state.traffic && { ...state.traffic, flows: state.traffic.flows.filter(isOwn) },
  });
}

/** @param {ClusterState} state @param {string} node */
export function replicaOf(state, node) {
  return /** @type {Replica} */ (state.nodes[node].replicas[0]);
}

/** Return the index of a log's last entry, or 0 if it's empty. @param {Replica} replica */
export function lastIndex(replica) {
  return replica.log.length > 0 ? replica.log[replica.log.length - 1].index : 0;
}

/**
 * Compare two logs. If an entry has the same index and term in both, all entries before it match too (Raft
 * §5.3). Where a log starts late, count the entries before its start as shared.
 * @param {LogPlace[]} ours the leader's @param {LogPlace[]} theirs
 * @returns {{ missing: number, extra: number }} how many of our entries they lack, and how many extra ones they have
 */
export function difference(ours, theirs) {
  const last = ours.at(-1)?.index ?? 0;
  const end = theirs.at(-1)?.index ?? 0;
  const first = theirs[0]?.index ?? 1;
  for (let position = ours.length - 1; position >= 0 && ours[position].index >= first; position--) {
    const { index, term } = ours[position];
    if (theirs[index - first]?.term === term) return { missing: last - index, extra: end - index };
  }
  const shared = Math.min(last, end, Math.max(first, ours[0]?.index ?? 1) - 1);
  return { missing: last - shared, extra: end - shared };
}

/** Return how many of a log's last entries are writes: a new leader's empty one isn't. @param {Entry[]} log @param {number} count */
export const writesAmong = (log, count) =>
  count > 0 ? count - log.slice(-count).filter(({ key }) => key === null).length : 0;

/** Compare a node's log with the leader's. Without a leader there is no difference. @param {ClusterState} state @param {string} node */
export function apart(state, node) {
  const [leader] = state.leaders;
  return leader === null || leader === node
    ? { missing: 0, extra: 0 }
    : difference(replicaOf(state, leader).log, replicaOf(state, node).log);
}

/** Return whether nodes ask for votes in different terms, which have to be told apart. @param {ClusterState} state */
export const hasMixedElections = (state) =>
  new Set(
    Object.keys(state.nodes)
      .map((node) => replicaOf(state, node))
      .flatMap(({ role, term }) => (role === "candidate" ? term : [])),
  ).size > 1;

/** Return how many votes elect a leader, and how many voters there are. @param {ClusterState} state */
export const majority = (state) => state.majorities[0];

/** Return whether an idle cluster sends such a message, too. @param {MessageState} message */
export const isIdle = ({ kind, routine }) => routine ?? kind === "heartbeat";

/** Return whether one of the actors chooses the leaders. @param {ClusterState} state */
export const isManaged = ({ actors }) => Object.values(actors).some((actor) => actor.chooses_leaders);

/** Return the actors in an address's group, itself included; none if it has no group. @param {ClusterState} state @param {string} address */
export const groupOf = ({ actors }, address) =>
  Object.keys(actors).filter((each) => actors[each].group && actors[each].group === actors[address]?.group);

/** Return whether a client's background traffic of one kind is too fast to draw each request. @param {ClusterState} state @param {string} client @param {"read" | "write"} kind */
export const isFlow = (state, client, kind) => state.clients[client]?.flows?.includes(kind) === true;

/** Return the state without its lost marks, as it looks before anyone notices the loss. @param {ClusterState} state @returns {ClusterState} */
export function withoutLosses(state) {
  const operations = Object.entries(state.operations).map(([id, operation]) => [
    id,
    { ...operation, lost: false, lost_because: null },
  ]);
  return { ...state, operations: Object.fromEntries(operations) };
}

/** Return the latency of a slow link. In real time, it's at least that between two continents. @param {ClusterState} state @param {number} usualUs */
export const slowed = ({ pace }, usualUs) => Math.max(4 * usualUs, pace ? 100_000 : 0);

/** Return the name of the program that a run's nodes run instead of following one leader, or "". @param {ClusterState | null} state */
export const programOf = (state) => String(state?.settings?.program ?? "").replace(/^none$/, "");
