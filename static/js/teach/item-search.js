/** The editor's search for a figure, a scenario or a single step. */
import { announce } from "../core/announcer.js";
import { byId, make, makeButton } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import { OFFERED } from "./kinds.js";

const SHOWN_MAX = 8;

/** Plurals are dropped, so that "reads" finds "read". @param {string} text */
const wordsOf = (text) =>
  (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map((word) => word.replace(/s$/, ""));

/** Figures come first, because they need no earlier step. */
const ITEMS = ["scenario", "try", "lesson", "question"]
  .flatMap((kind) =>
    OFFERED[kind].flatMap((offer) =>
      (offer.steps ?? [offer]).map(({ id, title, terms = "" }) => ({
        title,
        within: offer.steps ? offer.title : (offer.group ?? "Try this"),
        rank: offer.steps ? 1 : terms ? 0 : 2,
        words: wordsOf(`${title} ${offer.title} ${terms}`),
        fields: { [kind]: offer.id, ...(offer.steps && { steps: [id] }) },
      })),
    ),
  )
  .sort((a, b) => a.rank - b.rank);

/** @param {(fields: import("./draft.js").Fields) => void} choose */
export function offerSearch(choose) {
  const [input, list] = [/** @type {HTMLInputElement} */ (byId("find-item")), byId("found-items")];
  input.oninput = () => {
    const asked = wordsOf(input.value);
    if (asked.length === 0) return list.replaceChildren();
    const found = ITEMS.filter(({ words }) =>
      asked.every((part) => words.some((word) => word.startsWith(part))),
    );
    const rows = found.slice(0, SHOWN_MAX).map(({ title, within = "", fields }) => {
      const button = makeButton(title, () => {
        choose(structuredClone(fields));
        list.replaceChildren();
      });
      button.append(" ", make("small", within));
      return button;
    });
    const more =
      found.length > SHOWN_MAX ? `${found.length - SHOWN_MAX} more. Add a word to narrow it down.` : "";
    list.replaceChildren(
      ...rows,
      make("p.hint", found.length === 0 ? "Nothing found. Try fewer words." : more),
    );
    announce(counted(found.length, "result"));
  };
  input.onkeydown = (event) => {
    if (event.key !== "Enter") return;
    event.preventDefault(); // It would add whatever the form shows.
    list.querySelector("button")?.click();
  };
}
