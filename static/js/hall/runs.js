/** The runs that a lecture has shown, as links under the titles of its parts. */
import { address } from "../core/connection.js";
import { make } from "../core/dom.js";
import { words } from "../core/word-marks.js";

/** @param {ShownRun[]} runs */
export function runList(runs) {
  return [...new Set(runs.map(({ part }) => part))].flatMap((part) => [
    make("h2", ...words(part)),
    make("ul.runs", ...runs.filter((run) => run.part === part).map(itemOf)),
  ]);
}

/** @param {ShownRun} run */
function itemOf({ title, link }) {
  if (link === null) return make("li", ...words(title), " (too many commands for a link)");
  return make("li", make("a", { href: address(link.slice(1)), target: "_blank" }, ...words(title)));
}
