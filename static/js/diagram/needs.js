/** Says which marks matter in a state, for a picture that has no text to introduce them. */

/** A node that takes this long is slow to apply. For a faster one, a label would only flicker. */
export const SLOW_APPLY_US = 100_000;

/** Return the writes and changes of members that a leader has sent, but not committed. @param {Replica} leader */
const uncommittedOf = ({ log, commit_index, unsent }) =>
  log.filter(
    ({ index, kind }) => kind !== "noop" && index > commit_index && index < (unsent?.first_index ?? Infinity),
  );

/** Return whether a term settles a dispute: a node challenges a leader, or two writes claim one index. @param {Replica[]} replicas a shard's live ones */
function hasDispute(replicas) {
  const leader = replicas.find(({ role }) => role === "leader");
  if (leader === undefined) return false;
  return replicas.some(({ role, term, log }) => {
    const last = log.at(-1);
    const rival = last?.operation ? leader.log.findLast(({ index }) => index === last.index) : undefined;
    return (
      term > leader.term ||
      (role === "leader" && term < leader.term) ||
      Boolean(rival?.operation && rival.term !== last?.term)
    );
  });
}

/** @param {ClusterState} state */
const hasLaterTerm = (state) =>
  "given" in state ||
  Object.values(state.nodes).some(({ replicas }) => replicas.some((each) => each && each.term > 1));

/** Return, for each mark that can wait, whether it matters now. @param {ClusterState} state */
export function needsOf(state) {
  const { nodes, links, leaders, settings } = state;
  const shards = leaders.map((_, shard) =>
    Object.values(nodes).flatMap((node) => (node.state !== "dead" && node.replicas[shard]) || []),
  );
  const operations = Object.values(state.operations);
  const term = "given" in state || shards.some(hasDispute);
  const hasBadLink = Object.keys(links).length > 0;
  const isBroken = hasBadLink || Object.values(nodes).some((node) => node.state !== "up");
  // In a healthy cluster, every write is committed in a moment.
  const alive = Object.values(nodes).filter((node) => isBroken && node.state !== "dead");
  const stuck = alive
    .flatMap((node) => Object.values(node.replicas))
    .flatMap((replica) => (replica?.role === "leader" ? uncommittedOf(replica) : []));
  return {
    term,
    // The entries without a write: a new leader's first, and changes of the members.
    bookkeeping: term || stuck.some(({ kind }) => kind === "members"),
    timer: hasLaterTerm(state) || hasBadLink || leaders.some((leader) => nodes[leader ?? ""]?.state !== "up"),
    commit: stuck.length > 0 || "given" in state,
    told: operations.some(({ lost }) => lost),
    replay:
      operations.some(({ kind }) => kind === "read") ||
      Object.values(nodes).some((node) => Number(node.settings.apply ?? settings.apply) >= SLOW_APPLY_US),
  };
}

/** Return the marks that matter now to a lecture or the lab, which speak of terms from the first election on. @param {ClusterState} state */
export const neededIn = (state) =>
  Object.entries({ ...needsOf(state), term: hasLaterTerm(state) }).flatMap(([topic, isNeeded]) =>
    isNeeded ? topic : [],
  );
