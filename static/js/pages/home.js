/**
 * The tour on the home page: a write gets its OK and is lost all the same. Then the OK waits for the copies,
 * and the next write survives the same crash. The tour follows the run, not a script: whatever the visitor does,
 * `turnOf` says what is true now, and how to go on from there.
 */
import { address } from "../core/connection.js";
import { byId, make, setText } from "../core/dom.js";
import { aroundData, assignment } from "../core/phrases.js";
import { replicaOf } from "../core/state.js";

/** The visitor's client and key. */
const CLIENT = "1";
const KEY = "x";
const SCENARIO = "home-tour";
const COUNTS = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/**
 * Go back to a moment, send commands, and let time go on.
 * @typedef {object} Act
 * @property {number} [at_us] none: the moment shown
 * @property {string[]} [commands] none: only look at that moment
 */
/**
 * A button.
 * @typedef {Act & { label: string, isDangerous?: boolean }} Press
 */
/**
 * @typedef {object} Turn
 * @property {string} [says] what has happened: the answer to the last question, or what to watch
 * @property {string} [answer] the start of `says` that is set in bold, if not all of it
 * @property {string} [asks] the next question
 * @property {Press} [next] none while there is only something to watch
 * @property {Press} [instead]
 * @property {boolean} [restarts] whether the only way on is a new cluster
 * @property {boolean} [stops] whether time stops here, so that the visitor can decide
 * @property {boolean} [isSecret] whether the marks of a loss would give away the answer
 * @property {boolean} [isAsked] whether those of a survival would
 * @property {boolean} [isFirst]
 * @property {boolean} [isLast]
 */

/** Return what the tour says about a state of the run. @param {ClusterState} state @returns {Turn} */
export function turnOf(state) {
  const [leader] = state.leaders;
  const write = latest(state, "write");
  const down = Object.keys(state.nodes).filter((node) => state.nodes[node].state !== "up");
  // A cluster from an earlier visit may have no wait, and then a kill alone can't lose a write.
  if (state.settings["send-delay"] === 0 && write !== undefined && write.outcome !== "pending")
    return { says: "In this cluster, the copies leave too quickly to catch.", restarts: true };
  if (Object.values(state.links).some(({ cut }) => cut))
    return {
      says: "A wire is cut.",
      asks: "Repair it to go on.",
      next: { label: "Repair it", commands: ["heal"] },
    };
  if (leader === null) return withoutLeader(state, down);
  const isNewLeader = replicaOf(state, leader).term !== write?.term;
  // The tour can go on without the old leader, but not without any other.
  const missing = down.find((node) => !isNewLeader || node !== authorOf(write));
  if (missing !== undefined)
    return {
      says: `${trouble(state, missing)}.`,
      asks: "Bring it back to go on.",
      next: bringBack(state, missing),
    };
  if (write === undefined) return { says: `${leader} is the leader.`, ...offered(`${KEY}=2`, leader) };
  const what = label(write);
  if (write.index === null)
    return write.outcome === "pending"
      ? { says: asking(write) }
      : { says: `${what} never got to a leader, and you never got an OK.`, ...offered(what, leader) };
  if (!isNewLeader) return copied(state, leader, write);
  if (write.acknowledged_us === null) return unpromised(state, leader, write);
  if (!holds(state, leader, write)) return lost(state, leader, write);
  if (!hasAnswered(state, leader, write)) return { ...question(state, leader, write), isAsked: true };
  if (!hasWaited(state, write))
    return { ...answered("Yes.", `${leader} had its copy in time.`), ...tooLate(write, leader) };
  return {
    ...answered(`Yes. This time, ${what} survived.`, "The OK took longer, but it was true."),
    asks: "That’s one part of the pattern. The first lesson builds up the rest.",
    isLast: true,
  };
}

/** @param {string} answer @param {string} reason @returns {Turn} */
const answered = (answer, reason) => ({ answer, says: `${answer} ${reason}` });

/** Return the turn while nobody leads. @param {ClusterState} state @param {string[]} down @returns {Turn} */
function withoutLeader(state, down) {
  const nodes = Object.keys(state.nodes);
  if (down.length * 2 >= nodes.length)
    return {
      says: "Too few machines are left to elect a leader.",
      asks: "An election needs a majority.",
      next: bringBack(state, down[0]),
    };
  const candidate = nodes.find((node) => !down.includes(node) && replicaOf(state, node).role === "candidate");
  if (candidate !== undefined)
    return { says: `${candidate} stops hearing from the leader, so it asks for votes.` };
  if (down.length === 0) return { says: "Nobody leads right now." };
  const write = latest(state, "write");
  const isUnanswered = write !== undefined && write.index !== null && write.acknowledged_us === null;
  return { says: `${trouble(state, down[0])}.${isUnanswered ? " You have no OK yet." : ""}` };
}

/** Return the turn while the latest write is being copied, or has been. @param {ClusterState} state @param {string} leader @param {Operation} write @returns {Turn} */
function copied(state, leader, write) {
  const what = label(write);
  const nodes = Object.keys(state.nodes);
  const copies = nodes.filter((node) => holds(state, node, write)).length;
  const isTold = write.outcome === "ok";
  if (copies === nodes.length && write.outcome !== "pending") {
    if (write.id === 1)
      return {
        ...offered(`${KEY}=2`, leader),
        asks: `${what} is on ${COUNTS[copies]} machines. ${leader} is the leader. Give it ${KEY}=2.`,
        isFirst: true,
      };
    if (!isTold)
      return { says: `${what} is safe, but you got no OK in time.`, ...offered(after(write), leader) };
    if (!hasWaited(state, write))
      return {
        ...answered("Now it’s safe.", `All ${COUNTS[copies]} have ${what}, so any one of them can die.`),
        ...tooLate(write, leader),
      };
    return {
      ...answered("That’s synchronous replication.", `You got your OK only once ${what} had been copied.`),
      ...crash(leader),
    };
  }
  const isQueued = replicaOf(state, leader).unsent !== undefined;
  if (isTold && copies === 1 && isQueued)
    return {
      ...answered("You have your OK.", `The copies of ${what} haven’t left ${leader} yet.`),
      ...crash(leader),
      instead: { label: "Let the copies arrive first", commands: [] },
      stops: true,
    };
  if (write.acknowledged_us === null)
    return {
      says: isAsync(state)
        ? asking(write)
        : `${leader} takes ${what}, but doesn’t say OK yet. It waits for the copies.`,
    };
  if (isTold) return { says: `The copies of ${what} are on their way.` };
  return { says: `${leader} says OK.` };
}

/** Return the turn once a leader has taken over from one that never said OK. @param {ClusterState} state @param {string} leader @param {Operation} write @returns {Turn} */
function unpromised(state, leader, write) {
  const what = label(write);
  const isThere = holds(state, leader, write);
  return {
    says: `${what} ${isThere ? "made it, although" : "is gone, but"} you never got an OK for it.`,
    asks: "What if you’d waited for the OK?",
    next: { label: "Go back to before that write", at_us: write.called_us - 1, commands: [] },
  };
}

/** Return the turn once a leader without an acknowledged write has taken over. @param {ClusterState} state @param {string} leader @param {Operation} write @returns {Turn} */
function lost(state, leader, write) {
  const what = label(write);
  if (!hasAnswered(state, leader, write)) return { ...question(state, leader, write), isSecret: true };
  const holder = Object.keys(state.nodes).find((node) => holds(state, node, write));
  const old = authorOf(write) ?? "";
  if (holder === undefined && state.nodes[old] && state.nodes[old].state !== "up")
    return { says: `${trouble(state, old)}.`, asks: "Bring it back to go on.", next: bringBack(state, old) };
  if (holder === undefined)
    return {
      ...answered("No.", `${leader} is the leader now, so ${old} drops ${what} to match it.`),
      asks: `${old} said OK before anyone had a copy. That’s asynchronous replication. What if the OK waits?`,
      next: {
        label: `Make the OK wait, and write ${after(write)}`,
        commands: ["set replication sync", command(after(write), leader)],
      },
    };
  if (state.nodes[holder].state === "up")
    return { says: `${holder} still has ${what}, but ${leader} leads now.` };
  return {
    ...answered("No.", `You were told OK, and ${what} is lost.`),
    asks: `${holder} still has it on its disk. Will it come back with ${holder}?`,
    next: bringBack(state, holder),
  };
}

/** Return the turn in which the visitor asks the new leader for the key. @param {ClusterState} state @param {string} leader @param {Operation} write @returns {Turn} */
function question(state, leader, write) {
  const read = latest(state, "read");
  if (read !== undefined && read.id > write.id && read.target === leader && read.outcome === "pending")
    return { says: `You ask ${leader}: what’s ${KEY}?` };
  return {
    says: `${leader} takes over.`,
    asks: `Does ${leader} know ${label(write)}?`,
    next: { label: `Ask ${leader} for ${KEY}`, commands: [`read ${KEY} by ${CLIENT} from ${leader}`] },
  };
}

// --- presses -------------------------------------------------------------------------------------

/** @param {string} what such as `x=2` @param {string} leader */
const command = (what, leader) => `write ${what} by ${CLIENT} to ${leader}`;

/** @param {string} what @param {string} leader @returns {Turn} */
const offered = (what, leader) => ({
  asks: `Give it ${what}.`,
  next: { label: `Write ${what}`, commands: [command(what, leader)] },
});

/** Return how to try again after the copies have left. @param {Operation} write @param {string} leader @returns {Turn} */
const tooLate = (write, leader) => ({
  asks: "What if the power had failed before the copies left?",
  next: { label: "Go back to the OK", at_us: write.returned_us ?? 0 },
  instead: offered(after(write), leader).next,
});

/** @param {string} leader @returns {Turn} */
const crash = (leader) => ({
  asks: `What if ${leader} loses power right now?`,
  next: { label: `Cut ${leader}’s power`, commands: [`kill ${leader}`], isDangerous: true },
});

/** @param {ClusterState} state @param {string} node @returns {Press} */
const bringBack = (state, node) => ({
  label: `Bring ${node} back`,
  commands: [`${state.nodes[node].state === "paused" ? "resume" : "restart"} ${node}`],
});

// --- facts ---------------------------------------------------------------------------------------

/** @param {ClusterState} state */
const isAsync = ({ settings }) => settings.replication === "async";

/** Return whether a write's OK waited for its copies. The setting may have changed since. @param {ClusterState} state @param {Operation} write */
const hasWaited = (state, { called_us, acknowledged_us }) =>
  !isAsync(state) && (acknowledged_us ?? 0) - called_us > Number(state.settings["send-delay"]);

/** Return the node that took a write. @param {Operation | undefined} write */
const authorOf = (write) => write?.node ?? write?.target;

/** @param {Operation} write */
const asking = (write) => `You ask ${write.target} to store ${label(write)}.`;

/** @param {ClusterState} state @param {string} node */
const trouble = ({ nodes }, node) =>
  `${node} ${nodes[node].state === "paused" ? "is paused" : "has no power"}`;

/** @param {Operation} write */
const label = ({ key, value }) => assignment(key, value);

/** Return the write that follows one, such as `x=3`. @param {Operation} write */
const after = ({ value }) => `${KEY}=${Number(value) + 1 || 2}`;

/** Return the visitor's latest write or read. @param {ClusterState} state @param {"write" | "read"} kind */
const latest = ({ operations }, kind) =>
  Object.values(operations)
    .filter((each) => each.client === CLIENT && each.key === KEY && each.kind === kind)
    .reduce(
      (last, each) => (last && last.id > each.id ? last : each),
      /** @type {Operation | undefined} */ (undefined),
    );

/** Return whether the visitor has read the key from the leader since the latest write. @param {ClusterState} state @param {string} leader @param {Operation} write */
function hasAnswered(state, leader, write) {
  const read = latest(state, "read");
  return read !== undefined && read.id > write.id && read.node === leader && read.outcome === "ok";
}

/** Return whether a node's log contains a write. @param {ClusterState} state @param {string} node @param {Operation} write */
const holds = (state, node, write) =>
  replicaOf(state, node).log.some((entry) => entry.index === write.index && entry.term === write.term);

// --- the panel -----------------------------------------------------------------------------------

export class HomeTour {
  /** @type {Turn} */
  #turn = {};
  #shown = "";
  /** How far the run has been looked at. */
  #seenUs = Infinity;
  #isActing = false;
  /** The question that is being answered. */
  #asked = "";

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    document.addEventListener("pointerover", ({ target }) => {
      const isOnWord = target instanceof Element && target.matches('[data-means="leader"]');
      page.stage.set({ pointed: isOnWord ? "leader" : null });
    });
    byId("next").addEventListener("click", () => {
      const { next, restarts, isLast } = this.#turn;
      if (isLast) location.assign(address("lessons/whole-pattern?path=pattern"));
      else if (restarts) void this.#startOver();
      else if (next) void this.#act(next);
      else if (!page.isPlaying) page.play();
    });
    byId("instead").addEventListener("click", () => this.#turn.instead && void this.#act(this.#turn.instead));
    byId("start-over").addEventListener("click", () => this.#startOver());
  }

  async #startOver() {
    if (!(await this.page.restart({ scenario: SCENARIO }))) return;
    this.#seenUs = 0;
    this.#asked = "";
    this.page.playback("play");
  }

  /** @param {Act} act */
  async #act({ at_us, commands }) {
    const { page } = this;
    if (this.#isActing) return;
    if (commands === undefined) return page.seek(at_us ?? null);
    this.#asked = this.#turn.asks ?? this.#asked;
    if (commands.length === 0 && at_us === undefined) return page.play();
    const fromUs = at_us ?? page.store.viewUs;
    this.#isActing = true;
    this.#seenUs = fromUs ?? this.#seenUs;
    this.#show({}, false);
    page.report(await page.connection.press(commands, { at_us: fromUs, plays: true }));
    this.#isActing = false;
    this.#shown = "";
    this.change();
  }

  change() {
    const { page } = this;
    const { state } = page.store;
    // Until the press is answered, the state may be that of the branch that was left.
    if (state === null || this.#isActing || this.#stops()) return;
    const turn = (this.#turn = turnOf(state));
    page.stage.set({ losses: turn.isSecret ? "hidden" : "shown", isAsked: turn.isAsked === true });
    const canGoOn = !hasButton(turn) && !page.isPlaying;
    const shown = JSON.stringify([turn, canGoOn]);
    if (shown !== this.#shown) this.#show(turn, canGoOn);
    this.#shown = shown;
  }

  /** Stop time where the visitor can decide. Return whether that's now. */
  #stops() {
    const { store } = this.page;
    const seenUs = this.#seenUs;
    this.#seenUs = store.nowUs;
    // The OK may have come a while ago: a busy server answers late.
    const okUs = (store.newest && latest(store.newest, "write")?.returned_us) ?? -1;
    const state = okUs > seenUs ? store.stateAt(okUs) : null;
    if (state === null || !turnOf(state).stops) return false;
    if (okUs < store.nowUs) this.page.seek(okUs);
    else this.page.pause();
    return true;
  }

  /** @param {Turn} turn @param {boolean} canGoOn */
  #show(turn, canGoOn) {
    const { says = "", answer = says, asks = "", next, instead, restarts, isFirst, isLast } = turn;
    const isWatched = !hasButton(turn);
    const box = byId("turn");
    box.toggleAttribute("data-watched", isWatched);
    box.toggleAttribute("data-sending", this.#isActing); // A press's commands would each flash a caption.
    box.toggleAttribute("data-last", isLast === true);
    document.body.toggleAttribute("data-begun", !isFirst);
    setText(byId("asked"), isWatched ? this.#asked : "");
    const first = isWatched ? 0 : answer.length;
    byId("says").replaceChildren(
      ...(first > 0 ? [make("b", ...marked(says.slice(0, first)))] : []),
      ...marked(says.slice(first)),
    );
    byId("asks").replaceChildren(...marked(asks));
    const button = byId("next");
    setText(button, buttonLabel(turn, canGoOn));
    button.setAttribute("aria-disabled", String(isWatched && !canGoOn));
    button.toggleAttribute("data-danger", next?.isDangerous === true);
    setText(byId("instead"), instead?.label ?? "");
    byId("instead").hidden = instead === undefined;
    byId("start-over").hidden = Boolean(isFirst || restarts || instead);
  }
}

/** @param {Turn} turn */
const hasButton = ({ next, restarts, isLast }) => Boolean(next || restarts || isLast);

/** @param {Turn} turn @param {boolean} canGoOn */
function buttonLabel({ next, restarts, isLast }, canGoOn) {
  if (isLast) return "See the whole pattern";
  if (restarts) return "Start over";
  return next?.label ?? (canGoOn ? "Go on" : "Watch…");
}

/** Turn a sentence into nodes. Words that mean something on the diagram look like it. @param {string} text @returns {(Node | string)[]} */
const marked = (text) =>
  aroundData(text).flatMap((piece, place) =>
    place % 2 === 1
      ? make("span", piece.includes("=") ? { "data-means": "entry" } : {}, piece)
      : piece
          .split(/\b(OK|leader|lost|[Aa]?synchronous)\b/)
          .map((part, at) =>
            at % 2 === 0 ? part : make("span", { "data-means": part.toLowerCase() }, part),
          ),
  );
