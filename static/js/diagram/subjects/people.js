/** A face for each client that's a person, and an icon for one that's a thing. */
import { FACE_FROM } from "../layout/client-row.js";
import { slotsOf } from "../reads/reading.js";
import { Keyed, SANS, set, shape, show, textWidth } from "../svg.js";
import { clientLabel, clientName } from "../wording.js";
import { ICONS, makeIcon, placeIcon } from "./icons.js";

/** @import { Layout } from "../layout/layout.js" */

/** The words in a name that choose each icon. @type {[keyof ICONS, RegExp][]} */
const THINGS = [
  ["shop", /shop|store/],
  ["phone", /\bapp\b|phone/],
  ["site", /site|catalog|page|browser/],
  ["till", /till|checkout|register/],
  ["parcel", /warehouse/],
  ["plane", /airline/],
  ["board", /board/],
  ["crowd", /^every|users|customers/],
];
const PERSON = /^\p{Lu}|^you$|customer|user|passenger|reader|writer/u;
const HAIR = [
  "M-11,-1a11,11 0 0 1 22,0c-5,0 -9,-2 -11,-6c-2,4 -6,6 -11,6z",
  "M-11,-1a11,11 0 0 1 22,0c-2,-1 -3,-3 -4,-5c-5,2 -11,1 -14,0c-1,2 -2,4 -4,5z",
  "M-11,-1a11,11 0 0 1 22,0c-6,-1 -13,-3 -17,-6c-1,3 -3,5 -5,6z",
];
const MOUTHS = {
  good: "M-4.5,4q4.5,5 9,0",
  bad: "M-4,7q4,-4 8,0",
  unsure: "M-3.5,6h7",
  calm: "M-3.5,5q3.5,2.5 7,0",
};

/** Return the icon for a client's name. @param {string} name @returns {keyof ICONS | "face"} */
export const iconOf = (name) =>
  THINGS.find(([, words]) => words.test(name))?.[0] ?? (PERSON.test(name) ? "face" : "program");

/** Return how a person looks after their last request. @param {Operation | undefined} operation */
function moodOf(operation) {
  if (operation === undefined || operation.outcome === "pending") return "calm";
  if (operation.lost || operation.outcome === "failed") return "bad";
  return operation.outcome === "unknown" || operation.stale ? "unsure" : "good";
}

export class People {
  /** @param {Element} layer */
  constructor(layer) {
    this.figures = new Keyed(() => makePerson(layer));
  }

  /** @param {ClusterState} state @param {Layout} layout */
  draw(state, { clients, bar, subjects, look }) {
    // The chips in a narrow box take all of it.
    const faced = Object.keys(clients).filter((id) =>
      clients[id] === bar?.box
        ? bar.title.face > 0 && bar.senders.includes(id)
        : clients[id].width >= FACE_FROM || slotsOf(state, id, look).length === 0,
    );
    const people = Object.keys(clients).filter((id) => iconOf(clientName(state, look, id)) === "face");
    this.figures.update(subjects?.hasFaces ? faced : [], String, (figure, id) => {
      const isInBar = clients[id] === bar?.box;
      const { x, y, width, height } = isInBar ? bar.title : clients[id];
      // A narrow box needs its whole width for the request, so a small icon stands before the name.
      const isSmall = !isInBar && width < FACE_FROM;
      const aside = isSmall ? textWidth(clientLabel(state, look, id), `600 13px ${SANS}`) / 2 + 10 : 0;
      const size = isSmall ? 15 : height - 10;
      const at = isSmall ? [x - aside, y - height * 0.06 - 5] : [x - width / 2 + 6 + size / 2, y];
      show(figure.root, aside + size / 2 < width / 2);
      set(figure.root, { transform: `translate(${at.map(Math.round)}) scale(${(size / 24).toFixed(2)})` });
      const operation = state.operations[state.clients[id].last ?? -1];
      drawPerson(
        figure,
        iconOf(clientName(state, look, id)),
        Math.max(0, people.indexOf(id)),
        moodOf(operation),
      );
    });
  }
}

/** @param {Element} layer */
export function makePerson(layer) {
  const root = shape("g", { "aria-hidden": "true" }, layer); // The client's box has its name.
  const face = shape("g", {}, root);
  shape("circle", { class: "head", r: 11 }, face);
  shape("path", { class: "eyes", d: "M-4,0.5h.01M4,0.5h.01" }, face);
  const icon = makeIcon(root);
  placeIcon(icon, 0, 0, 22);
  const [hair, mouth] = ["hair", "mouth"].map((name) => shape("path", { class: name }, face));
  return { root, face, icon, hair, mouth };
}

/** @param {ReturnType<typeof makePerson>} figure @param {ReturnType<typeof iconOf>} icon @param {number} place among the people @param {keyof MOUTHS} mood */
export function drawPerson(figure, icon, place, mood) {
  set(figure.root, { class: `person hair-${(place % HAIR.length) + 1}`, "data-icon": icon });
  show(figure.face, icon === "face");
  set(figure.icon, { d: icon === "face" ? "" : ICONS[icon] });
  set(figure.hair, { d: HAIR[place % HAIR.length] });
  set(figure.mouth, { d: MOUTHS[mood] });
}
