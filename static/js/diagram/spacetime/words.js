/** The labels of a space-time figure, in the words of the system that its run imitates. */
import { assignment, capital, counted, duration, plural, spelled } from "../../core/phrases.js";
import { operationWords, termWords, wordsOf } from "../../core/vocabulary.js";
import { earlierMode } from "../wording.js";
import { isVote } from "./leadership.js";
import { operationAt } from "./model.js";
import { isFenced } from "./story.js";

/** @import { Flight, Network, Sign } from "./model.js" */
/** @import { Story } from "./story.js" */
/** @typedef {{ text: string, tone: string }} Words a tone is a colour of `css/diagram/spacetime.css` */

/** Why a message didn't arrive. A dead target shows for itself. */
export const FATES = {
  loss: "dropped",
  asked: "dropped",
  cut: "cut off",
  dark: "cut off",
  fenced: "fenced off",
  dead: "",
};

/** Why a leader gave up by itself. */
const RESIGNATIONS = {
  "no majority": "no majority answers",
  "lease expired": "its lease ran out",
  "no store": "it can't renew its key",
  "no key": "it has lost its key",
};

/** Return a long key or value without its middle, as `abbreviated` in `server/simulator/cluster/phrases.py` does. @param {string} text */
function abbreviated(text) {
  const letters = [...text];
  return letters.length <= 16 ? text : letters.toSpliced(8, letters.length - 13, "…").join("");
}

/** Return an operation's name for a label: `x=1`, `read x`. @param {Operation} operation */
export function briefly(operation) {
  const { key, value, expected, is_call: isCall } = operation;
  return operationWords({
    ...operation,
    key: abbreviated(key),
    value: value && !isCall ? abbreviated(value) : value,
    expected: expected && abbreviated(expected),
  });
}

/** @param {ClusterState} state @param {Flight} flight @param {Operation[]} drawn those of its operations that the figure shows, as far as they're known @param {boolean} [isFirst] true for the first request that's drawn of an operation @returns {Words} */
export function flightWords(state, flight, drawn, isFirst = false) {
  const { kind, label, success, value, refusal = "" } = flight;
  const operation = drawn.at(-1);
  const isOfClient = operation !== undefined && flight.operation !== null;
  if (isOfClient && kind === "ok") return answerWords(flight, operation);
  if (kind === "refused") {
    const text =
      { down: "connection refused", follower: `not the ${wordsOf(state).leader}` }[refusal] ?? label;
    return { text, tone: "bad" };
  }
  if (isOfClient) {
    if (kind === "cancel") return { text: label, tone: "plain" };
    const isRetry = !isFirst && operation.attempts > 1 && flight.sent_us > operation.called_us;
    const verb = isRetry ? "retry " : kind === "write" ? "write " : "";
    return { text: verb + briefly(operation), tone: "plain" };
  }
  if (isVote(flight)) {
    if (flight.term === null) return { text: label, tone: "candidate" }; // Sentinels have their own words.
    const [ask, yes] = flight.is_trial ? ["PreVote", "yes"] : ["RequestVote", "vote"];
    const answer = success ? yes : "no";
    return { text: kind === "vote" ? answer : ask, tone: "candidate" };
  }
  if (flight.decision) return { text: decisionWords(state, ...flight.decision), tone: "plain" };
  if (kind === "heartbeat" || (flight.isUnanswered && flight.target.length === 1))
    return { text: "heartbeat", tone: "leader" };
  if (kind === "reply" || kind === "fetch") {
    let text = kind === "reply" && (success || operation) ? "ack" : label;
    if (value !== undefined) text = `has ${spelled(abbreviated(value))}`;
    const term = flight.isDecisive && flight.term ? termWords(state, flight.term) : "";
    if (success === false) text = term ? `rejected: ${term}` : "rejected";
    return { text, tone: "follower" };
  }
  if (!["append", "records", "changes"].includes(kind)) return { text: label, tone: "muted" };
  if (operation === undefined || operation.kind === "read")
    return {
      text: flight.isDecisive && flight.last_index ? `${flight.source} leads` : label,
      tone: "leader",
    };
  const others = flight.operations.length - 1;
  let writes = briefly(operation) + (others > 0 ? ` and ${others} more` : "");
  if (others === 1 && drawn.length === 2) writes = drawn.map(briefly).join(", ");
  return { text: `${state.run.labels?.copy ?? "copy"} ${writes}`, tone: "leader" };
}

/** Say what a controller has decided. @param {ClusterState} state @param {AssignmentState} before @param {AssignmentState} after */
function decisionWords(state, before, after) {
  if (before.leader !== after.leader) return `${after.leader ?? "nobody"} is ${wordsOf(state).leader} now`;
  const gone = before.in_sync.filter((each) => !after.in_sync.includes(each));
  const added = after.in_sync.filter((each) => !before.in_sync.includes(each));
  if (gone.length > 0) return `drop ${gone.join(", ")} from the ISR`;
  return added.length > 0 ? `add ${added.join(", ")} to the ISR` : `${after.leader ?? "nobody"} leads`;
}

/** @param {Flight} flight @param {Operation} operation @returns {Words} */
function answerWords({ label: own, value, to_us }, { kind, key, stale, called_us, returned_us }) {
  const label = value === undefined ? own : "OK";
  const isHeard = to_us === returned_us;
  if (kind !== "read")
    return { text: isHeard ? `${label} after ${duration(to_us - called_us)}` : label, tone: "good" };
  const text = readWords(key, value ?? null);
  return stale && isHeard ? { text: `${text}, stale`, tone: "bad" } : { text, tone: "follower" };
}

/**
 * Return what a lesson's figure adds to a message's label: the term for which it's rejected, the session token that
 * it carries, or how long a read took if another took far more or less.
 * @param {ClusterState} state @param {Story} story @param {Flight} flight @param {Story["courses"][0]} course @param {boolean} isSpare
 */
export function detailWords(state, { courses, flights }, flight, course, isSpare) {
  const { kind, token, target, to_us } = flight;
  if (isFenced(flight, flights)) return `, ${termWords(state, flight.term ?? 0)}`;
  if (kind !== "ok") return token ? `, token ${token}` : "";
  const { index, version } = course.operation;
  const next = flights.find((each) => each.source === target && each.sent_us >= to_us)?.token;
  if (next && next === (course.operation.kind === "read" ? version : index)) return `, token ${next}`;
  const reads = courses.filter((each) => each.operation.kind === "read" && each.to_us < Infinity);
  const timesUs = reads.map((each) => each.to_us - each.from_us);
  const isUneven = reads.includes(course) && Math.max(...timesUs) > 2 * Math.min(...timesUs);
  return isUneven && !isSpare ? `, after ${duration(course.to_us - course.from_us)}` : "";
}

/** @param {string} key @param {string | null} value */
const readWords = (key, value) =>
  value === null ? `no ${spelled(abbreviated(key))}` : assignment(abbreviated(key), abbreviated(value));

/** @param {ClusterState} state @param {Sign} sign @param {Operation[]} writes those that it's about, or that were lost at it @returns {Words} */
export function signWords(state, { kind, term, reason }, writes) {
  const what = writes.length === 1 ? briefly(writes[0]) : counted(writes.length, "write");
  const leads = `becomes ${wordsOf(state).leader}`;
  const [text, tone] = {
    kill: ["crashes", "bad"],
    stop: ["shuts down", "muted"],
    handover: ["stops taking writes", "plain"],
    restart: ["restarts", "plain"],
    pause: ["pauses", "bad"],
    resume: ["resumes", "plain"],
    join: ["joins", "plain"],
    leave: ["is removed", "muted"],
    fence: ["is fenced", "bad"],
    wipe: ["is erased", "bad"],
    election: [`stands for ${termWords(state, term) || "election"}`, "candidate"],
    leader: writes.length > 0 ? [`${leads} without ${what}`, "bad"] : [leads, "leader"],
    deposed: [reason ? `steps down: ${RESIGNATIONS[reason]}` : "steps down", "plain"],
    truncate: [writes.length > 0 ? `discards ${what}` : "discards writes", "bad"],
    repeat: [`logs ${what} again`, "bad"],
    deduplicate: ["spots the duplicate", "good"],
  }[kind];
  return { text, tone };
}

/** @param {Network} network @param {(address: string) => string} nameOf @returns {Words} */
export function networkWords({ cuts, groups }, nameOf) {
  if (cuts.length === 0) return { text: "network heals", tone: "good" };
  const links = cuts.flatMap((cut) => {
    const [source, target] = cut.split(">");
    if (!cuts.includes(`${target}>${source}`)) return `${nameOf(source)}→${nameOf(target)}`;
    return source < target ? `${nameOf(source)}–${nameOf(target)}` : [];
  });
  const sides = groups?.map((group) => group.filter((each) => /^[A-Z]$/.test(each)).join(" "));
  if (sides?.every(Boolean)) return { text: `partition: ${sides.join(" | ")}`, tone: "bad" };
  return { text: `${links.length > 3 ? counted(links.length, "link") : links.join(", ")} cut`, tone: "bad" };
}

/** @param {ClusterState} state @param {number} count */
export const leadersWords = (state, count) =>
  `${count === 2 ? "two" : count} ${plural(count, wordsOf(state).leader)}`;

/** Return the story's outcome so far. @param {ClusterState} state @param {Story} story @param {string[]} rivals the nodes that all lead at its end @param {(write: import("./model.js").Course) => boolean} hasSurvived @param {(address: string) => string} nameOf @returns {Words | undefined} */
export function headlineOf(state, story, rivals, hasSurvived, nameOf) {
  const { subject, setUp, courses, untilUs, signs, flights, isCropped } = story;
  const leader = signs.findLast(({ kind }) => kind === "leader")?.lane;
  const atOnce = rivals.length > 0 ? `${leadersWords(state, rivals.length)} at once` : "";
  if (subject === undefined) {
    if (atOnce) return { text: capital(atOnce), tone: "bad" };
    const has = setUp && hasSurvived(setUp) ? `, and it has ${briefly(setUp.operation)}` : "";
    return leader
      ? { text: `${leader} is the new ${wordsOf(state).leader}${has}`, tone: "plain" }
      : undefined;
  }
  const operation = operationAt(subject, untilUs);
  const { id, outcome, lost, key, result, node } = operation;
  const what = briefly(operation);
  const writes = courses.map((each) => operationAt(each, untilUs)).filter(({ kind }) => kind !== "read");
  const say = (/** @type {string} */ text, tone = "plain") => ({ text, tone });
  if (operation.kind === "read" && outcome === "ok") {
    const hasOtherReader = courses.some(
      ({ operation: other }) => other.kind === "read" && other.client !== operation.client,
    );
    const whom = isCropped && hasOtherReader ? ` to ${nameOf(operation.client)}` : "";
    const returned = `${node} returned ${readWords(key, result)}${whom}`;
    if (!operation.stale) return say(returned);
    return say(`Stale read: ${returned}`, "bad");
  }
  const done = `${what} got an OK`;
  const lostCount = writes.filter((each) => each.lost && each.outcome === "ok").length;
  if (lost && lostCount > 1)
    return say(
      `${lostCount} writes got an OK${earlierMode(
        state,
        writes.filter((each) => each.lost),
      )}, and are lost`,
      "bad",
    );
  const confirming = rivals.filter((id) => writes.some((each) => each.outcome === "ok" && each.node === id));
  if (lost && confirming.length > 1)
    return say(
      `${capital(leadersWords(state, confirming.length))} said OK${earlierMode(state, [operation])}, and ${what} is lost`,
      "bad",
    );
  if (lost)
    return say(
      outcome === "ok" ? `${done}${earlierMode(state, [operation])}, and is lost` : `${what} is lost`,
      "bad",
    );
  if (signs.some(({ kind, operations }) => kind === "repeat" && operations[0] === id))
    return say(`${what} was retried, and logged again`, "bad");
  if (outcome === "ok" && atOnce) return say(`${done}, with ${atOnce}`, "bad");
  const hasOutlived =
    operation.survived_on ||
    ((subject === setUp || (isCropped && leader)) && leader !== node && hasSurvived(subject));
  if (outcome === "ok" && hasOutlived) return say(`${done}, and survived`, "good");
  const isOneOfMany = writes.length > 2 && writes.every((each) => each.outcome === "ok" && !each.lost);
  if (outcome === "ok") return say(isOneOfMany ? `${writes.length} writes got an OK` : done, "good");
  if (outcome === "pending") return say(`${what} is still waiting`);
  if (outcome === "failed" || operation.kind === "read") return say(`${what} failed`);
  const isLate =
    operation.acknowledged_us !== null || flights.some((each) => each.kind === "ok" && each.operation === id);
  if (hasSurvived(subject)) return say(`${what} got no OK, but survived`);
  if (!isLate && leader !== operation.target && rivals.includes(operation.target ?? ""))
    return say(`${what} got no OK from ${operation.target}, the old ${wordsOf(state).leader}`);
  return say(`${what} ${isLate ? "got no OK in time" : "was never acknowledged"}`);
}

/**
 * Say who's down and who leads, after a visitor's faults that have brought no new leader.
 * @param {ClusterState} state @param {Story} story @param {{ id: string, isNode: boolean, spans: import("./model.js").RoleSpan[] }[]} parties
 * @returns {Words}
 */
export function aftermathOf(state, { setUp, signs, networks }, parties) {
  if (!setUp || (signs.length === 0 && networks.length < 2)) return { text: "", tone: "plain" };
  const ends = parties.flatMap(({ id, isNode, spans }) => (isNode ? { id, ...spans.at(-1) } : []));
  const down = ends.filter(({ condition }) => condition !== "up").map(({ id }) => id);
  const leaders = ends.filter(({ condition, role }) => condition === "up" && role === "leader");
  const noun = wordsOf(state).leader;
  if (leaders.length > 1 || ends.length < Object.keys(state.nodes).length) return { text: "", tone: "plain" };
  const leads = leaders.length > 0 ? `${leaders[0].id} is still the ${noun}` : `there's no ${noun}`;
  const who = down.length > 1 ? `${counted(down.length, "node")} are` : `${down[0]} is`;
  return { text: down.length > 0 ? `${who} down, and ${leads}` : capital(leads), tone: "plain" };
}

/** Say what a story leaves out. @param {Story} story */
export function omissionWords({ lacks, courses, omitted, isCropped }) {
  const names = (/** @type {Story["courses"]} */ some) =>
    some.map(({ operation }) => briefly(operation)).join(" and ");
  if (omitted.length > 0) {
    const noun = omitted.some(({ operation }) => operation.kind === "read") ? "operation" : "write";
    const what = omitted.length > 2 ? counted(omitted.length, `other ${noun}`) : names(omitted);
    return `Not shown: ${what}${lacks === "earlier" ? ", and earlier events" : ""}.`;
  }
  if (lacks === "" || (lacks === "details" && isCropped)) return "";
  if (lacks === "details") return "Only the main messages are shown.";
  if (lacks === "earlier" || courses.length === 0) return "Only the last events are shown.";
  return `${courses.some(({ operation }) => operation.background) ? "Other" : "Background"} traffic isn't shown.`;
}
