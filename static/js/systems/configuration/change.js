/** Shows the next procedure for a file: what it does, what it costs, and its steps. */
import { byId, make, makeButton } from "../../core/dom.js";

const STOP = { shows: "Stop unless it shows ", lacks: "Stop if it shows " };
const GO_ON = { shows: "Go on once it shows ", lacks: "Go on once it no longer shows " };
const MUST = { shows: "It must show ", lacks: "It must not show " };

/** @param {...HTMLElement} parts */
function show(...parts) {
  byId("change").hidden = false;
  byId("change-body").replaceChildren(...parts);
}

/** Say why there's no change to show. @param {string} says */
export const showChangeNote = (says) => show(make("p", says));

/** @param {SetupChange} change @param {Setup} setup @param {(change: SetupChange) => void} tryIt */
export function showChange(change, { procedures }, tryIt) {
  const position = procedures.findIndex(({ name }) => name === change.procedure);
  const { title, promise, warning, costs, source, note } = procedures[position];
  /** @param {PrintedProcedure[]} some */
  const titles = (some) => some.map((each) => each.title);
  show(
    make("h3", title),
    make("p", `${promise} Count on that only once the test below has passed on a copy of your cluster.`),
    ...list("Do this first", byId("trial").hidden ? [] : titles(procedures.slice(0, position))),
    ...list("What we measured", change.gains),
    ...list("What it costs", [...change.costs, ...costs]),
    makeButton("Show the table with this change", () => tryIt(change)),
    ...(warning ? [make("p.change-warning", warning)] : []),
    // A screen reader announces the rest as it arrives, and leaves these to be read.
    instructions(procedures[position]),
    make("p", `${note} Source: ${source}.`.trim()),
    ...list("After that", titles(procedures.slice(position + 1))),
  );
}

/** @param {PrintedProcedure} procedure */
function instructions({ versions, steps, check_count: checkCount, rehearsal, undo }) {
  /** @param {PrintedStep[]} some @param {typeof STOP} words */
  const items = (some, words) => some.map((each) => step(each, words));
  return make(
    "details",
    { open: true },
    make("summary", "How to do it on a running cluster"),
    make("p", make("b", "Rehearse on a copy of your cluster first,"), " including how to undo it."),
    make("p", `These steps are for ${versions}. Don't use them on other versions.`),
    make("h4", "Check first"),
    make("p", "If a check or its command fails, change nothing until you've fixed the cause."),
    make("ol", ...items(steps.slice(0, checkCount), STOP)),
    make("h4", "Make the change"),
    make("p", "Keep a copy of each file that you edit. If a step doesn't work, undo those before it."),
    make("ol", { start: checkCount + 1 }, ...items(steps.slice(checkCount), GO_ON)),
    make("h4", "Test it, only on the copy"),
    make(
      "p",
      make("b", "This causes an outage."),
      " Give the copy the same flags and stored settings as your servers. If a step has another result, the change doesn't protect you yet.",
    ),
    make("ol", { start: steps.length + 1 }, ...items(rehearsal, MUST)),
    make("h4", "To undo it"),
    make("p", "If you've made later changes from our list, undo those first, or writes can stop."),
    make("ol", ...items(undo, GO_ON)),
  );
}

/** @param {PrintedStep} step @param {typeof STOP} words */
function step({ place, says, code, shows, lacks, replaces }, words) {
  const old = replaces.length > 1 ? "settings on lines" : "setting on line";
  const removal =
    replaces.length > 0
      ? ` Remove the old ${old} ${new Intl.ListFormat("en-GB").format(replaces.map(String))}, and add:`
      : "";
  return make(
    "li",
    make("b", `${place}. `),
    says + removal,
    ...(code ? [make("pre", code)] : []),
    ...condition(words.shows, shows, "conjunction"),
    ...condition(words.lacks, lacks, "disjunction"),
  );
}

/** @param {string} opening @param {string[]} texts @param {Intl.ListFormatType} type */
function condition(opening, texts, type) {
  if (texts.length === 0) return [];
  const parts = new Intl.ListFormat("en-GB", { type })
    .formatToParts(texts)
    .map((part) => (part.type === "element" ? make("code", part.value) : part.value));
  return [make("p", opening, ...parts, ".")];
}

/** @param {string} title @param {string[]} sentences */
const list = (title, sentences) =>
  sentences.length === 0 ? [] : [make("h4", title), make("ul", ...sentences.map((each) => make("li", each)))];
