/** Words for a run's state, in the vocabulary of the system that it imitates. Before a run has arrived, its state is null. */
import { assignment, capital, isolated, number, plural, quoted, spelled, timestamp } from "./phrases.js";
import { programOf, replicaOf } from "./state.js";

/** @type {((state: ClusterState) => Skin) | undefined} */
let findSkin;

/** Let `dialectOf` and `skinOf` find skins. They belong to the diagram, which this folder can't import. @param {typeof findSkin} find */
export const offerSkins = (find) => void (findSkin = find);

/** The textbook's capabilities, for a page without a diagram. */
const DEFAULT_DIALECT = { needsMajority: true };

/** Return how a run's family is drawn, under a preset or in the textbook. @param {ClusterState} state @returns {Capabilities} */
export const dialectOf = (state) => findSkin?.(state) ?? DEFAULT_DIALECT;

/** Return the skin of a run that imitates a real system. @param {ClusterState | null} state */
export const skinOf = (state) => (state?.run?.words ? findSkin?.(state) : undefined);

const TEXTBOOK_WORDS = Object.fromEntries(
  ["leader", "follower", "node", "shard", "log", "entry", "term"]
    .flatMap((noun) => [noun, plural(2, noun)])
    .map((word) => [word, word]),
);

/** Return a run's word for each of the textbook's. @param {ClusterState | null} state @returns {Record<string, string>} */
export const wordsOf = (state) => ({ ...TEXTBOOK_WORDS, ...state?.run?.words });

/** Return a count with a system's word for a noun: `2 brokers`. @param {ClusterState | null} state @param {number} count @param {string} noun */
export const countedAs = (state, count, noun) => `${number(count)} ${wordsOf(state)[plural(count, noun)]}`;

/** Return `term 2` in a system's words, after `before`; nothing if it has no terms. @param {ClusterState | null} state @param {number} term */
export const termWords = (state, term, before = "") =>
  state?.run?.has_terms === false || programOf(state) ? "" : `${before}${wordsOf(state).term} ${term}`;

/** Return a place in a log: `index 3`, or `offset 2` if logs count from 0. @param {ClusterState | null} state @param {number} index */
export const positionWords = (state, index, noun = "index") =>
  skinOf(state)?.fetches && index > 0 ? `offset ${index - 1}` : `${noun} ${index}`;

/** Return where a flushed entry is. @param {ClusterState | null} state */
export const flushedWords = (state) => skinOf(state)?.flushed ?? "on disk";

/** Return a moment of the run: `4.82 s`, with more decimals if it plays in real time. @param {ClusterState | null} state @param {number} us */
export const seconds = (state, us) => timestamp(us, state?.pace ? 4 : 2);

/** Return whether a client believes in a leader that isn't the one. @param {ClusterState} state @param {string | null} knows */
export const isMistaken = (state, knows) =>
  knows !== null && knows !== state.leaders[0] && !dialectOf(state).hasEquals;

/** Return a display name for each node's role. A follower keeps its number, whoever joins or leaves. @param {ClusterState} state @returns {Record<string, string>} */
export function roleLabels(state, hasNumbers = true) {
  /** @type {Record<string, string>} */
  const labels = {};
  const [leader] = state.leaders;
  const words = wordsOf(state);
  const [leads, follows] = [capital(words.leader), capital(words.follower)];
  // An old leader has no number until it has a successor. Meanwhile, the others' numbers would look like a rank.
  hasNumbers &&= Object.keys(state.nodes).every((node) => {
    const { role, voter, follower_number } = replicaOf(state, node);
    return role !== "follower" || !voter || follower_number !== null;
  });
  for (const node in state.nodes) {
    const { role, voter, leaving, follower_number, rebuilding } = replicaOf(state, node);
    const { condition } = state.nodes[node];
    const down = condition ?? "dead";
    if (state.nodes[node].state === "dead") labels[node] = role === "leader" ? `${down}, was ${leads}` : down;
    else if (condition === "stopping") labels[node] = "Stopping";
    else if (rebuilding) labels[node] = "Rebuilding";
    else if (dialectOf(state).hasEquals) labels[node] = role === "leader" ? leads : "Replica";
    else if (role === "leader") labels[node] = node === leader ? leads : `Old ${words.leader}`;
    else if (role === "candidate") labels[node] = "Candidate";
    else if (!voter) labels[node] = leaving ? "Leaving" : "Joining";
    else
      labels[node] =
        !hasNumbers || follower_number === null || skinOf(state) ? follows : `${follows} ${follower_number}`;
  }
  return labels;
}

/** Describe an operation in a few words: `write x=3`, `read x`. @param {Operation} operation */
export function operationWords({ kind, key, value, expected, is_call: isCall, logged }) {
  if (isCall) return logged ?? `${spelled(key)}=${value}`;
  if (kind === "write") return assignment(key, value);
  if (kind !== "cas") return `${kind} ${spelled(key)}`;
  const name = key.includes(":") && quoted(key) === key ? isolated(`"${key}"`) : spelled(key);
  return `${name}:${expected === null ? "∅" : spelled(expected)}→${spelled(value ?? "")}`;
}

/**
 * Name the followers that a write's OK is waiting for: `C (dead)`, `B or C`, `2 of B, C, D`. Empty if there are none.
 * @param {ClusterState} state @param {Pick<Operation, "waits_for">} operation @param {boolean} [isBrief] leaves out why they can't answer
 */
export function awaitedWords(state, { waits_for }, isBrief = false) {
  if (!waits_for) return "";
  const { more, nodes, troubles } = waits_for;
  const { follower, followers } = wordsOf(state);
  const excess = more - nodes.length;
  if (excess > 0) return `${excess} more ${excess === 1 ? follower : followers} than there are`;
  const names = nodes.map((node) => (troubles[node] && !isBrief ? `${node} (${troubles[node]})` : node));
  if (more === 1 && names.length === 2) return names.join(" or ");
  return `${more < names.length ? `${more} of ` : ""}${names.join(", ")}`;
}
