/** Shows the next procedure for a file: what it does, what it costs, and its steps. */
import { byId, make, makeButton } from "../../core/dom.js";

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
  const { title, promise, warning, steps, costs, source, note } = procedures[position];
  /** @param {PrintedProcedure[]} some */
  const titles = (some) => some.map((each) => each.title);
  show(
    make("h3", title),
    make("p", promise),
    ...list("Do this first", byId("trial").hidden ? [] : titles(procedures.slice(0, position))),
    ...list("What we measured", change.gains),
    ...list("What it costs", [...change.costs, ...costs]),
    makeButton("Show the table with this change", () => tryIt(change)),
    ...(warning ? [make("p.change-warning", warning)] : []),
    // A screen reader announces the rest as it arrives, and leaves these to be read.
    make(
      "details",
      { open: true },
      make("summary", "How to do it on a running cluster"),
      make("ol", ...steps.map(step)),
    ),
    make("p", `${note} Source: ${source}.`.trim()),
    ...list("After that", titles(procedures.slice(position + 1))),
  );
}

/** @param {PrintedStep} step */
function step({ place, says, code, shows, replaces }) {
  const old = replaces.length > 1 ? "settings on lines" : "setting on line";
  const removal =
    replaces.length > 0
      ? ` Remove the old ${old} ${new Intl.ListFormat("en-GB").format(replaces.map(String))}, and add:`
      : "";
  const expected = shows.flatMap((each, number) => [
    number ? ", " : "Go on once it shows ",
    make("code", each),
  ]);
  return make(
    "li",
    make("b", `${place}. `),
    says + removal,
    make("pre", code),
    ...(shows.length > 0 ? [make("p", ...expected, ".")] : []),
  );
}

/** @param {string} title @param {string[]} sentences */
const list = (title, sentences) =>
  sentences.length === 0 ? [] : [make("h4", title), make("ul", ...sentences.map((each) => make("li", each)))];
