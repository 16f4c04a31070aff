/** Says which marks matter in a state, for a picture that has no text to introduce them. */

/** A node that takes this long is slow to apply. For a faster one, a label would only flicker. */
export const SLOW_APPLY_US = 100_000;

/** Return the writes and changes of members that a leader has sent, but not committed. @param {Replica} leader */
const uncommittedOf = ({ log, commit_index, unsent }) =>
  log.filter(
    ({ index, kind }) => kind !== "noop" && index > commit_index && index < (unsent?.first_index ?? Infinity),
  );

/** Return whether a term settles a dispute: a node challenges a leader, or two writes claim one index. @param {Replica} leader @param {Replica} other */
function isDispute(leader, { role, term, log }) {
  const last = log.at(-1);
  const rival = last?.operation ? leader.log.findLast(({ index }) => index === last.index) : undefined;
  return (
    term > leader.term ||
    (role === "leader" && term < leader.term) ||
    Boolean(rival?.operation && rival.term !== last?.term)
  );
}

/** Return whether terms decide something in a shard. Across a split, they don't until the two sides meet. @param {ClusterState} state @param {number} shard @param {boolean} isEarly true to count such a dispute at once */
function needsTerms({ nodes, links, led_terms }, shard, isEarly) {
  const live = Object.entries(nodes).flatMap(([name, { state, replicas }]) =>
    state !== "dead" && replicas[shard] ? { name, isUp: state === "up", replica: replicas[shard] } : [],
  );
  // After an election without a winner, only its term tells the next one apart.
  if (live.some(({ replica }) => replica.role === "candidate" && replica.term > led_terms[shard] + 1))
    return true;
  return live.some(
    (leader) =>
      leader.replica.role === "leader" &&
      live.some(
        (other) =>
          (isEarly || (leader.isUp && other.isUp && !links[`${leader.name}>${other.name}`]?.cut)) &&
          isDispute(leader.replica, other.replica),
      ),
  );
}

/** @param {ClusterState} state */
const hasLaterTerm = (state) =>
  "given" in state ||
  Object.values(state.nodes).some(({ replicas }) => replicas.some((each) => each && each.term > 1));

/** Return, for each mark that can wait, whether it matters now. @param {ClusterState} state */
export function needsOf(state, isEarly = false) {
  const { nodes, links, leaders, settings } = state;
  const operations = Object.values(state.operations);
  const term = "given" in state || leaders.some((_, shard) => needsTerms(state, shard, isEarly));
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
    replay:
      operations.some(({ kind }) => kind === "read") ||
      Object.values(nodes).some((node) => Number(node.settings.apply ?? settings.apply) >= SLOW_APPLY_US),
  };
}

/** Return the marks that matter now to a lecture or the lab, which speak of terms from the first election on. @param {ClusterState} state */
export const neededIn = (state) =>
  Object.entries({ ...needsOf(state, true), term: hasLaterTerm(state) }).flatMap(([topic, isNeeded]) =>
    isNeeded ? topic : [],
  );
