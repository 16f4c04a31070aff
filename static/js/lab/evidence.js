/** Shows what a learner's code did: its variables, its messages, and links to the lines behind them. */
import { make } from "../core/dom.js";

/** @typedef {{ goTo(line: number): void }} LineListener */

/** Return a button that puts the cursor on a line. @param {number} line @param {LineListener} listener */
export const lineLink = (line, { goTo }, words = "line") =>
  make("button.as-link", { type: "button", onclick: () => goTo(line) }, `${words} ${line}`);

/** Return a link to follow some words, if their line is known. @param {number | null} line @param {LineListener} listener */
export const linkAfter = (line, listener) => (line === null ? [] : [" ", lineLink(line, listener)]);

/** @param {string} title @param {Record<string, string>} values */
export const variables = (title, values) =>
  make(
    "p.lab-values",
    `${title}: `,
    ...Object.entries(values).flatMap(([name, text]) => [make("code", `${name} = ${text}`), " "]),
  );

/** @param {LabProblem} problem */
export const localsOf = ({ locals }) => locals.map((each) => variables(`In ${each.function}`, each.values));

/** Return the last exchange with a node that's stuck, if any. @param {LabVerdict} verdict @param {LineListener} listener */
export function exchangeOf({ exchange, node }, listener) {
  const items = exchange.map(({ sender, target, kind, fields, arrived, line }) =>
    make(
      "li",
      `${sender} to ${target}: `,
      make("code", `${kind}(${fields})`),
      arrived ? "" : ", which never arrived",
      ...linkAfter(line, listener),
    ),
  );
  if (items.length === 0) return [];
  return [make("div.lab-exchange", make("p", `The last exchange with ${node}:`), make("ol", {}, ...items))];
}
