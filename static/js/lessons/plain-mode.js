// @ts-check
/** Makes the diagram tell a plain lesson's story: clients get their names, and captions become subtitles. */
import { withoutDetails } from "../diagram/clients.js";
import { wording } from "../diagram/svg.js";
import { wording as labels } from "../diagram/wording.js";
import { byId, make, setText } from "../core/dom.js";
import { capital, outsideData } from "../core/phrases.js";
import { hopAt } from "../core/store.js";
import { unbroken } from "./marks.js";

/**
 * Return a text with names in place of the clients' numbers. A label drops the name's article.
 * @param {string} text @param {string[]} names for client 1, 2 and so on, such as `Ann` or `the shop`
 */
export function withNames(text, names) {
  return text.replace(/\b([Cc])lient (\d)\b( gets its)?/g, (found, initial, number, gets) => {
    const name = names[number - 1];
    if (name === undefined) return found;
    const shown = found === text ? name.replace(/^the /, "") : `${name}${gets ? " gets the" : ""}`;
    return initial === "C" ? capital(shown) : shown;
  });
}

/**
 * Name the clients and drop their timestamps, since a plain lesson shows no clock. A learner who explores
 * gets both back: commands need the numbers.
 * @param {string[]} names
 */
export function nameClients(names) {
  Object.defineProperty(labels, "hasNames", { get: () => document.body.hasAttribute("data-plain") });
  wording.of = (text) => (document.body.hasAttribute("data-plain") ? forStory(text, names) : text);
}

/** Return a text of the diagram as a story tells it. @param {string} text @param {string[]} names */
export const forStory = (text, names) => outsideData(text, (own) => withNames(simplified(own), names));

/** Return a label without the details that a story doesn't need. @param {string} text */
function simplified(text) {
  return withoutDetails(text)
    .replace(/^side \d · [^·]+ · client (\d)$/, "Client $1’s side")
    .replace(/^side \d · ([^·]+)$/, "$1")
    .replace(/^(\w) cached until .*/, "remembers $1’s address")
    .replace(/^(\p{Co}) \+\d+$/u, "$1, …")
    .replace(/^50% ≤ .*/, "typical") // The text has the numbers for the whole run.
    .replace(/^99% ≤ .*/, "slowest 1%")
    .replace(/ … \w is dead$/, " … no answer yet") // The client can't know why.
    .replace(/^(\w) → \w ([\d.]+ m?s)$/, "$2 from $1")
    .replace(/^\d+ entries$/, "log update")
    .replace(/^OK (\S+)$/, "it’s $1")
    .replace(/^[12] not received, /, "") // They're only just being sent.
    .replace(/^(still believes|still trusts|lookup found) .*/, "");
}

/** Don't mark a write as lost while the leader that accepted it still leads. @param {Page} page @param {boolean} isPlaying */
function delayLosses(page, isPlaying) {
  const nodes = Object.values(page.store.state?.nodes ?? {});
  const leaders = nodes.filter(({ state, replicas }) => state === "up" && replicas[0]?.role === "leader");
  page.delaysLosses = isPlaying && leaders.length > 1;
  if (!isPlaying) page.diagram.listener.redraw();
}

/** While something plays, keep its latest caption in the narrator's strip. @param {Page} page */
export function followFilms(page) {
  const subtitle = make("span", { id: "subtitle", "aria-hidden": "true" }); // The page reads captions out.
  byId("narration").prepend(subtitle);
  let frame = 0;
  const follow = () => {
    cancelAnimationFrame(frame);
    const isPlaying = document.body.matches("[data-plain][data-film]");
    delayLosses(page, isPlaying);
    if (!isPlaying) return setText(subtitle, "");
    const { store, diagram } = page;
    const hop = store.showsAll ? hopAt(store.whole?.moment, store.shownUs) : diagram.hop;
    if (hop !== null) setText(subtitle, unbroken(wording.of(hop.text)));
    frame = requestAnimationFrame(follow);
  };
  new MutationObserver(follow).observe(document.body, { attributeFilter: ["data-film"] });
}
