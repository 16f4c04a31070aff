/** Says how a draft's minutes add up, and warns of its limits. */
import { byId, setText } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import { minutesOf } from "./draft.js";
import { warningFor } from "./limits.js";

/** @import { Draft, Entry } from "./draft.js" */

/** @param {string} id @param {string} text @param {boolean} isProblem */
function write(id, text, isProblem) {
  setText(byId(id), text);
  byId(id).classList.toggle("problem", isProblem);
}

/** @param {Draft} draft @param {Entry | undefined} chosen @param {(entry: Entry) => number | null} lengthOf */
export function writeTotals(draft, chosen, lengthOf) {
  const planned = +draft.entries.reduce((sum, entry) => sum + minutesOf(entry), 0).toFixed(1);
  const room = draft.head.minutes ?? planned;
  byId("total").querySelector("input")?.setAttribute("placeholder", String(planned));
  write("planned", String(planned), planned > room);
  write("over", planned > room ? `: ${+(planned - room).toFixed(1)} too many` : "", true);
  write("near-limit", warningFor(draft), true);

  const own = Math.round((chosen && lengthOf(chosen)) ?? 0);
  const isLonger = own > Math.ceil(chosen?.fields.minutes ?? Infinity);
  write("item-length", own > 0 ? `Takes about ${counted(own, "minute")}.` : "", isLonger);

  const all = draft.entries.map(lengthOf);
  const minutes = Math.round(all.reduce((/** @type {number} */ sum, each) => sum + (each ?? 0), 0));
  const over = minutes - room;
  const amount = `${all.includes(null) ? "at least" : "about"} ${counted(minutes, "minute")}`;
  const advice = over > 0 ? `: ${+over.toFixed(1)} too many. Leave something out` : ", before any discussion";
  const isKnown = minutes > 0 && (over > 0 || !all.includes(null));
  write("length", isKnown ? `Its runs, words and votes take ${amount}${advice}.` : "", over > 0);
}
