/**
 * Chooses what a space-time figure tells. A story begins with the last write that somebody asked for, or with the
 * faults that led up to it. It reaches further back for a write that's lost or missed in it, for the operations that
 * the card and the summary speak of, and for a person's last writes. An operation is told whole or not at all.
 * In a lesson or an answer, the story is only what has been played in front of the reader.
 */
import { failoversOf, isControl, isVote, splitBrainsOf } from "./leadership.js";
import { operationAt } from "./model.js";

/** @import { Course, Flight, Network, Sign, SpaceTime } from "./model.js" */
/** @typedef {Pick<import("../look.js").Look, "operation" | "isOwnRun" | "playedUs" | "callouts">} Focus `operation` is one to tell of, instead of the last story */
/**
 * @typedef {object} Story
 * @property {number} fromUs
 * @property {number} untilUs nothing that became known later is in it
 * @property {Course | undefined} subject the operation that its headline is about
 * @property {Course[]} courses
 * @property {Course | undefined} setUp a playground's first write. If it isn't among the courses, the lanes start with it
 * @property {Course[]} omitted the operations that somebody asked for, and might look for in vain
 * @property {Flight[]} flights
 * @property {import("./leadership.js").Failover[]} failovers those that are folded, or that somebody has opened
 * @property {Sign[]} signs
 * @property {Network[]} networks the first one is in force at its beginning
 * @property {boolean} isCropped true if it's only what a lesson or a sentence has played
 * @property {Course[]} cited the earlier writes that it only has for a read's sake
 * @property {"" | "details" | "operations" | "earlier"} lacks the most that was left out to make room
 */

const FAULTS = ["kill", "stop", "pause", "wipe", "election", "leader"];
/** No figure has room for more arrows and marks than this. */
const ITEMS_MAX = 48;
/** A story reaches back to this many of a person's writes, for as long as it has few enough arrows and marks. */
const WRITES_RECALLED = 4;
const RECALLED_ITEMS_MAX = 24;
/** With more arrows than this, a story does without those that change nothing. */
const FLIGHTS_PLAIN_MAX = 12;

/** @param {Course} course */
const isWrite = ({ operation }) => operation.kind !== "read";

/** Return the newest write of a read's key that had its OK before the read began. @param {SpaceTime} model @param {Course} read */
export const writeBefore = (model, read) =>
  model.courses.findLast(
    (each) =>
      isWrite(each) &&
      each.operation.key === read.operation.key &&
      each.operation.outcome === "ok" &&
      each.to_us <= read.from_us,
  );

/** Return the operations of the last story, and when it begins. @param {SpaceTime} model @param {number} untilUs @param {Focus} focus */
function frame(model, untilUs, { operation: chosen, isOwnRun }) {
  // An operation from before the known steps has no messages to show.
  const known = model.courses.filter(({ from_us, sequence }) => from_us <= untilUs && sequence >= 0);
  const asked = known.filter(({ operation }) => !operation.background);
  const own = known.find(({ operation }) => operation.id === chosen);
  const then = (/** @type {Course} */ course) => operationAt(course, untilUs);
  const faultsUs = [...model.signs.filter(({ kind }) => FAULTS.includes(kind)), ...model.networks.slice(1)]
    .map(({ at_us }) => at_us)
    .filter((us) => us <= untilUs);
  const writes = asked.filter(isWrite);
  /** Return the first fault since the write before a moment, or else that moment. */
  const leadingTo = (/** @type {number} */ us) => {
    const sinceUs = writes.findLast(({ from_us }) => from_us < us)?.from_us ?? -1;
    return Math.min(us, ...faultsUs.filter((each) => each > sinceUs));
  };
  const [onCard, inSummary] = [model.mentions.result, model.mentions.summary].map(
    (mentions) => mentions.findLast(({ at_us }) => at_us <= untilUs)?.operations ?? [],
  );
  const setUp = isOwnRun ? writes.findLast(({ from_us }) => from_us === 0) : undefined;
  const named = asked.filter(
    ({ operation: { id }, from_us }) =>
      !own && from_us > 0 && (onCard.includes(id) || inSummary.includes(id)),
  );
  const last = writes.at(-1) ?? asked.at(0);
  // A run's first data is no part of what comes after it.
  const isSetUp = last?.from_us === 0 && faultsUs[0] > last.to_us && last === asked.at(-1);
  let fromUs = leadingTo(last && !isSetUp ? last.from_us : Infinity);
  // In a split brain, one client's write is already lost when the other client writes.
  const rival = writes.at(-2)?.operation.client === last?.operation.client ? undefined : writes.at(-2);
  const isLostHere = (/** @type {Course} */ each) =>
    then(each).lost && (each === rival || !operationAt(each, fromUs - 1).lost);
  const inside = asked.filter(({ from_us }) => from_us >= fromUs);
  const subject =
    own ??
    known.findLast(isLostHere) ??
    inside.findLast(
      (each) =>
        then(each).stale || (each === asked.at(-1) && !isWrite(each) && onCard.includes(each.operation.id)),
    ) ??
    named.findLast((each) => then(each).lost) ??
    inside.at(-1) ??
    known.findLast(({ operation, to_us }) => operation.background && to_us <= untilUs);
  const missed = subject && !isWrite(subject) ? writeBefore(model, subject) : undefined;
  const newest = own || subject?.operation.background ? [] : [inside.findLast(isWrite), inside.at(-1)];
  const splitBrain = splitBrainsOf(model, untilUs).find(
    (each) => subject && each.fromUs <= subject.from_us && subject.from_us < each.toUs,
  );
  const atOtherLeader = writes.findLast(
    ({ from_us, operation }) =>
      splitBrain &&
      from_us >= splitBrain.fromUs &&
      from_us < splitBrain.toUs &&
      operation.target !== subject?.operation.target,
  );
  // A read that overlaps a write may return either value, so its figure needs that write too.
  const overlapping = writes.findLast(
    ({ operation, from_us, to_us }) =>
      own &&
      !isWrite(own) &&
      operation.key === own.operation.key &&
      from_us < own.to_us &&
      own.from_us < to_us,
  );
  const needed = new Set([subject, missed, overlapping, atOtherLeader, ...named, ...newest]);
  const core = known.filter((each) => needed.has(each));
  fromUs = Math.min(
    own ? Infinity : fromUs,
    ...core.map(({ from_us, operation }) => (operation.background ? from_us : leadingTo(from_us))),
  );
  // The card offers to drag the fault that lost this write, however long before it that was.
  const lostUs = own?.changes.find(({ field, value }) => field === "lost" && value)?.at_us ?? -1;
  const fault = model.draggable.findLast(({ handle, at_us }) => handle !== "read" && at_us <= lostUs);
  if (isOwnRun && own && fault && onCard.includes(own.operation.id)) fromUs = Math.min(fromUs, fault.at_us);
  // A request can still be on its way after its client has given up.
  const arrivalsUs = new Map();
  for (const { operation, sent_us, to_us } of model.flights)
    if (sent_us <= untilUs) arrivalsUs.set(operation, to_us);
  for (const course of own ? [] : asked.toReversed())
    if (course.to_us > fromUs || arrivalsUs.get(course.operation.id) > fromUs)
      fromUs = Math.min(fromUs, leadingTo(course.from_us));
  const ownWrites = own ? [] : writes.filter(({ operation }) => operation.id >= model.firstOwnWrite);
  const recalledUs = ownWrites
    .slice(-WRITES_RECALLED)
    .flatMap(({ from_us }) => (from_us < fromUs ? leadingTo(from_us) : []));
  const isOnCard = named.some(({ operation }) => onCard.includes(operation.id));
  return {
    fromUs,
    recalledUs,
    subject,
    missed,
    core,
    known,
    ownWrites,
    setUp,
    cited: /** @type {Course[]} */ ([]),
    isOnCard,
    isChosen: own !== undefined,
  };
}

/**
 * Narrow a story to the operations that ended or were played since a moment, and those that the text names. A read
 * that's answered, or has a token, brings along the write that its node lacked. Return undefined if there's no such operation.
 * @param {ReturnType<frame>} framed @param {SpaceTime} model @param {number} untilUs @param {Focus} focus
 */
function cropped(framed, model, untilUs, { operation: chosen, playedUs, callouts }) {
  if (playedUs === null || framed.subject?.operation.background) return undefined;
  const asked = framed.known.filter(({ operation }) => !operation.background);
  const named = [chosen, ...callouts.map(({ at }) => Number(at.split(":")[1]))];
  const isFate = (/** @type {Course["changes"][0]} */ { field, value, at_us }) =>
    ["lost", "survived_on"].includes(field) && value && at_us >= playedUs && at_us <= untilUs;
  const ownFlights = (/** @type {Course} */ { operation }) =>
    model.flights.filter((each) => each.operation === operation.id);
  // A request can still be on its way after its client has given up. What the client did next is then part of it.
  const late = asked.find(
    (each) => each.to_us <= playedUs && ownFlights(each).some(({ to_us }) => to_us > playedUs),
  );
  const sinceUs = late?.from_us ?? playedUs;
  const played = asked.filter(
    ({ operation, from_us, to_us, changes }) =>
      from_us >= sinceUs || to_us > playedUs || changes.some(isFate) || named.includes(operation.id),
  );
  const subject =
    played.find(({ operation }) => operation.id === chosen) ??
    played.findLast((each) => operationAt(each, untilUs).lost) ??
    played.findLast((each) => operationAt(each, untilUs).stale) ??
    played.at(-1);
  if (subject === undefined) return undefined;
  const missedBy = (/** @type {Course} */ read) => {
    const { key, target } = read.first;
    const write = asked.findLast((it) => isWrite(it) && it.operation.key === key && it.from_us < read.to_us);
    const isThere = write?.copies.some(
      ({ node, applied_us }) => node === target && applied_us <= read.from_us,
    );
    const matters = ownFlights(read).some(({ kind, token }) => kind === "ok" || token);
    return !isWrite(read) && !isThere && matters ? write : undefined;
  };
  const [needed, missed] = [new Set([...played, ...played.map(missedBy)]), missedBy(subject)];
  const known = asked.filter((each) => needed.has(each));
  const signsUs = callouts.map(
    ({ at }) => model.signs.findLast((sign) => placeOf(sign) === at)?.at_us ?? playedUs,
  );
  const fromUs = Math.min(playedUs, known[0].from_us, ...signsUs);
  const cited = known.filter((each) => !played.includes(each));
  const core = known.filter((each) => each === subject || each === missed);
  return { ...framed, fromUs, subject, missed, known, core, cited, isChosen: false };
}

/** Return the name by which a callout points at a sign, such as `crash:A`. @param {Sign} sign */
export const placeOf = ({ kind, lane }) => `${kind === "kill" ? "crash" : kind}:${lane}`;

/** Return whether a message is rejected because its term is over. @param {Flight} flight @param {Flight[]} flights */
export const isFenced = (flight, flights) =>
  flights.some(
    ({ asked, success, term }) => asked === flight && success === false && Number(term) > Number(flight.term),
  );

/** Return whether a message tells the leader of a new leader or a new in-sync set. @param {Flight} flight */
function isAnnouncement({ decision, target }) {
  if (!decision) return false;
  const [before, after] = decision;
  const isNew = before.leader !== after.leader || String(before.in_sync) !== String(after.in_sync);
  return isNew && target === after.leader;
}

/** Return whether a message lets a leader stop waiting for a follower. @param {Flight} flight */
function shrinksInSync({ decision }) {
  if (!decision) return false;
  const [before, after] = decision;
  return before.leader === after.leader && after.in_sync.length < before.in_sync.length;
}

/** Leave out the messages that only repeat one, or that carry nothing of interest. @param {Flight[]} flights @param {number} untilUs */
function news(flights, untilUs) {
  const seen = new Set();
  return flights.filter((flight) => {
    const { kind, source, target, label, operations, operation, success, asked } = flight;
    if (operation !== null || flight.isDecisive || flight.isUnanswered) return true;
    // A controller tells every node of each change, but only the leader acts on it.
    if (flight.decision) return isAnnouncement(flight);
    const isEmpty = operations.length === 0 && flight.snapshot_index === undefined && success !== false;
    if (isEmpty && ["append", "reply", "fetch", "records"].includes(kind)) return false;
    // A follower answers when it receives an entry, and again when it has flushed it. Only one of those counts.
    if (kind === "reply" && success && flight.term !== null && !flight.count && asked?.kind === "append")
      return false;
    const name = [kind, source, target, label, operations].join();
    const isDelivered = flight.to_us <= untilUs && flight.reason === null;
    const isNew = !seen.has(isDelivered ? `delivered ${name}` : name);
    seen.add(name);
    if (isDelivered) seen.add(`delivered ${name}`);
    return isNew || (kind === "append" && flight.count > 0 && isDelivered);
  });
}

/** Under traffic, a leader sends a write again with each later one. Keep the first of those that never arrive. @param {Flight[]} flights @param {Set<number>} told the story's operations */
function withoutFutileResends(flights, told) {
  const seen = new Set();
  return flights.filter(({ kind, source, target, operations, reason, isDecisive }) => {
    const own = operations.filter((id) => told.has(id));
    if (kind !== "append" || reason === null || own.length === 0) return true;
    const name = [source, target, own].join();
    const isRepeat = seen.has(name) && own.length < operations.length;
    seen.add(name);
    return isDecisive || !isRepeat;
  });
}

/** A client that looks for a leader may ask dozens of times. Keep its first and last try. @param {Flight[]} flights */
function withoutRefusedRetries(flights) {
  /** Each operation's newest request, and its refusal. The first try isn't listed. @type {Map<number, Flight[]>} */
  const tries = new Map();
  const futile = new Set();
  for (const flight of flights) {
    if (flight.operation === null || flight.kind === "ok") continue;
    const before = tries.get(flight.operation);
    if (flight.kind === "refused") before?.push(flight);
    else {
      if (before?.length === 2) before.forEach((each) => futile.add(each));
      tries.set(flight.operation, before ? [flight] : []);
    }
  }
  return flights.filter((flight) => !futile.has(flight));
}

/**
 * Return whether a story is about how a leader was chosen: it has no operation, or it ends with the nodes' election,
 * and no card or loss draws the eye to an operation.
 * @param {ReturnType<frame>} frame @param {import("./leadership.js").Failover | undefined} failover the last one
 */
function isAboutElection({ core, isOnCard, isChosen }, failover) {
  if (core.length === 0) return true;
  if (!failover || isOnCard || isChosen) return false;
  const isOver = core.every(({ to_us, operation }) => to_us < failover.fromUs && !operation.lost);
  return isOver && failover.flights.some((each) => isVote(each) && each.term !== null);
}

/**
 * Yield ever shorter versions of the last story, for the layout to take the first that it can label.
 * @param {SpaceTime} model @param {number} untilUs @param {Focus} focus
 * @param {boolean} isOpen true to show the messages of its failovers
 * @returns {Generator<Story>}
 */
export function* storiesOf(model, untilUs, focus, isOpen = false) {
  const whole = frame(model, untilUs, focus);
  const framed = cropped(whole, model, untilUs, focus) ?? whole;
  const isCropped = framed !== whole;
  const { fromUs, recalledUs, subject, missed, core, known, ownWrites, setUp, cited, isChosen } = framed;
  // Until somebody writes, the set-up write is the only one that the summary can name or a command be dragged along.
  const isSetUpOnly = !isChosen && fromUs > 0 && setUp !== undefined && setUp === known.findLast(isWrite);
  const firstUs = isSetUpOnly ? 0 : (recalledUs[0] ?? fromUs);
  const sent = model.flights.filter(({ sent_us }) => sent_us >= firstUs && sent_us <= untilUs);
  const flights = withoutRefusedRetries(news(sent, untilUs));
  const failovers = failoversOf(model, sent, untilUs).filter(
    ({ toUs }) => !isCropped || toUs > Number(focus.playedUs),
  );
  const networks = model.networks.filter(({ at_us }) => at_us <= untilUs);
  const since = (/** @type {number} */ us) => known.filter(({ from_us }) => from_us >= us);
  const all = since(fromUs);

  /** @param {Course[]} wanted @param {(flight: Flight) => boolean} keeps @param {number} [sinceUs] @returns {Story} */
  function tell(wanted, keeps, sinceUs = fromUs) {
    const courses = wanted.filter(({ from_us }) => from_us >= sinceUs);
    const ids = new Set(courses.map(({ operation }) => operation.id));
    const isOurs = (/** @type {Flight | Sign} */ { operations }) =>
      operations.length === 0 || operations.some((id) => ids.has(id));
    const ours = flights.filter((each) => each.sent_us >= sinceUs && (isOurs(each) || each.isDecisive));
    let kept = withoutFutileResends(ours.filter(keeps), ids);
    // An unanswered heartbeat adds nothing if another of the leader's messages is seen to be cut off.
    const cutOff = kept.filter(({ reason, isUnanswered }) => reason === "cut" && !isUnanswered);
    kept = kept.filter(
      (each) =>
        !each.isUnanswered ||
        !cutOff.some(({ source, sent_us }) => source === each.source && sent_us < each.sent_us),
    );
    if (kept.length > FLIGHTS_PLAIN_MAX) kept = kept.filter((each) => isControl(each) || isNeeded(each));
    const hasVotes = (/** @type {Sign} */ sign) =>
      kept.some((each) => isBallot(each) && each.term === sign.term);
    /** @type {Story["lacks"]} */
    let lacks = ours.some((each) => !isControl(each) && !each.isUnanswered && !kept.includes(each))
      ? "details"
      : "";
    if (courses.length < all.length) lacks = "operations";
    if (sinceUs > fromUs) lacks = "earlier";
    // Unless it's lost, nothing else names a background operation, so the headline only does if it's drawn.
    const isUnknown =
      subject?.operation.background && !courses.includes(subject) && !operationAt(subject, untilUs).lost;
    return {
      ...{ fromUs: sinceUs, untilUs, setUp, courses, lacks, isCropped, cited, flights: kept },
      subject: isUnknown ? undefined : subject,
      omitted: [...new Set([...ownWrites, ...since(sinceUs)])].filter(
        ({ operation }) => !operation.background && !ids.has(operation.id),
      ),
      failovers: failovers.filter(
        (each) => each.fromUs >= sinceUs && (isOpen || !each.flights.some((flight) => kept.includes(flight))),
      ),
      signs: model.signs.filter(
        (each) =>
          each.at_us >= sinceUs &&
          each.at_us <= untilUs &&
          (wanted === all || isOurs(each)) &&
          (each.kind !== "handover" || isCropped) &&
          (each.kind !== "election" || hasVotes(each)),
      ),
      networks: networks.slice(networks.findLastIndex(({ at_us }) => at_us < sinceUs)),
    };
  }

  const isBallot = (/** @type {Flight} */ each) => isVote(each) && !each.is_trial;
  const lastBallot = flights.findLast(isBallot);
  const hasData = (/** @type {Flight} */ each) => !isControl(each) || shrinksInSync(each);
  const decides = (/** @type {Flight} */ each) =>
    hasData(each) || (isBallot(each) && each.term === lastBallot?.term);
  const isAwaited = (/** @type {Flight} */ { operations, sent_us }) =>
    operations.some((id) => sent_us < (model.course(id)?.to_us ?? 0));
  // A leader probes for the place where two logs agree, and then sends the same entries again.
  const probes = new Set(
    sent.flatMap(({ kind, success, asked }) => (kind === "reply" && success === false ? asked : [])),
  );
  const isNeeded = (/** @type {Flight} */ each) =>
    each.isDecisive ||
    each.isUnanswered ||
    (hasData(each) && !probes.has(each) && (!["reply", "fetch"].includes(each.kind) || isAwaited(each)));
  const isOpened = (/** @type {Flight} */ each) => failovers.some((own) => own.flights.includes(each));
  // The marks of crashes and restarts stand for the handshakes that follow, and an election for its pre-votes.
  const isNotable = (/** @type {Flight} */ each) =>
    hasData(each) ||
    (each.is_trial ? !lastBallot && core.length === 0 : !["connect", "close", "reply"].includes(each.kind));
  const ownIds = [subject, missed].map((each) => each?.operation.id);
  const isOfSubject = (/** @type {Flight} */ each) =>
    isNeeded(each) &&
    (each.operation !== null ||
      each.isDecisive ||
      each.isUnanswered ||
      shrinksInSync(each) ||
      each.operations.some((id) => ownIds.includes(id)));
  const refused = new Set(sent.flatMap((each) => (each.kind === "refused" ? [each, each.asked] : [])));
  const isAnswered = (/** @type {Flight} */ { operation }) =>
    sent.some((each) => each.kind === "ok" && each.operation === operation);
  const isResent = (/** @type {Flight} */ { operation, operations, target, sent_us, isDecisive }) =>
    operation === null &&
    !isDecisive &&
    operations.length > 0 &&
    operations.every((id) => {
      const { to_us = Infinity, copies = [] } = model.course(id) ?? {};
      return to_us < sent_us && copies.some(({ node, at_us }) => node === target && at_us < sent_us);
    });
  // The shortest version does without another operation's refused try, and without copies for a node that had them.
  const isEssential = (/** @type {Flight} */ each) =>
    isOfSubject(each) &&
    !isResent(each) &&
    !(refused.has(each) && !ownIds.includes(each.operation ?? -1) && isAnswered(each));
  // An ack, or a heartbeat that asks for one, only matters if it arrived before the client's answer left.
  const isTooLate = (/** @type {Flight} */ { kind, operations, to_us }) =>
    ["reply", "fetch", "heartbeat"].includes(kind) &&
    operations.every((id) =>
      sent.some((each) => each.kind === "ok" && each.operation === id && each.sent_us < to_us),
    );
  // For an earlier write, show only its OK and its copies to the nodes that are read.
  const isAside = (/** @type {Flight} */ { operation, operations, target }) =>
    operation === null &&
    operations.length > 0 &&
    operations.every((id) => cited.some((each) => each.operation.id === id)) &&
    !known.some((each) => !isWrite(each) && each.first.target === target);
  const isOfScene = (/** @type {Flight} */ each) =>
    each.isDecisive || each.isUnanswered
      ? !isVote(each)
      : each.kind === "hand-over" ||
        (hasData(each) && [each, each.asked].some((it) => it && isFenced(it, sent))) ||
        (isNeeded(each) && !isTooLate(each) && !isAside(each) && !isResent(each));
  let filters = [hasData, isNeeded, isEssential];
  if (isOpen && failovers.length > 0) filters = [(each) => isOpened(each) || isNeeded(each)];
  else if ((failovers.length === 0 && !isCropped) || isAboutElection(framed, failovers.at(-1)))
    filters.unshift(isNotable, decides);
  else if (isCropped) filters = [isOfScene, isEssential];

  const sizeOf = (/** @type {Story} */ story) =>
    story.flights.length + story.signs.length + story.networks.length;
  // Beside that write, there's only room for a plain election: not for Sentinels, or for one behind a cut.
  const isPlain = networks.length === 1 && flights.every((each) => !isVote(each) || each.term !== null);
  const besideSetUp =
    isPlain || isOpen || failovers.length === 0 ? filters.slice(0, -1) : [hasData, isNeeded];
  for (const keeps of isSetUpOnly && known.length <= RECALLED_ITEMS_MAX ? besideSetUp : []) {
    const story = tell(known, keeps, 0);
    if (sizeOf(story) <= RECALLED_ITEMS_MAX) yield story;
  }
  for (const us of recalledUs.filter((each) => since(each).length <= RECALLED_ITEMS_MAX)) {
    const story = tell(since(us), filters[0], us);
    if (sizeOf(story) <= RECALLED_ITEMS_MAX) yield story;
  }
  const recent = all.filter(
    (each) => core.includes(each) || ownWrites.slice(-WRITES_RECALLED).includes(each),
  );
  for (const courses of isChosen ? [core] : all.length > ITEMS_MAX / 2 ? [recent, core] : [all, recent, core])
    for (const keeps of filters) {
      const story = tell(courses, keeps);
      if (sizeOf(story) <= ITEMS_MAX) yield story;
    }
  for (const keeps of isOpen && failovers.length > 0 ? [isOpened, decides] : [])
    yield tell([], keeps, failovers[failovers.length - 1].fromUs);
  const least = tell(core, isNeeded);
  const timesUs = [...least.signs, ...least.networks.slice(1)].map(({ at_us }) => at_us);
  timesUs.push(...least.flights.map(({ sent_us }) => sent_us));
  timesUs.sort((a, b) => b - a);
  const beginsUs = [24, 16, 11, 7, 4, 1, 0].map((count) => timesUs[count] ?? fromUs);
  beginsUs.push(...core.map(({ from_us }) => from_us).filter((us) => us > beginsUs[0]));
  for (const us of beginsUs.sort((a, b) => a - b)) yield tell(core, isNeeded, us);
}
