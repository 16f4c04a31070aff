/** The editor's library: one search for everything that we offer, with a preview and the minutes that it adds. */
import { byId, make, setText } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import { described } from "./draft.js";
import { ItemView } from "./item-view.js";
import { KINDS, OFFERED, pickerFor } from "./kinds.js";

/** @import { Fields } from "./draft.js" */
/** @import { Offer } from "./kinds.js" */

/** The pause in typing or choosing after which the server is asked. */
const PAUSE_MS = 200;
const FIGURES = "Standard figures";

/** Plurals are dropped, so that "reads" finds "read". @param {string} text */
const wordsOf = (text) =>
  (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map((word) => word.replace(/s$/, ""));

/** @param {Omit<Offer, "id">} offer @param {string} within @param {Fields} fields @param {number} rank */
const resultOf = ({ title, terms = "", minutes, has_vote: hasVote }, within, fields, rank) => ({
  title,
  facts: [within, minutes && `${minutes} min`, hasVote && "vote"].filter(Boolean).join(" · "),
  words: wordsOf(`${title} ${within} ${terms}`),
  fields,
  rank,
});

/** Figures come first, because they need no earlier step. */
const RESULTS = [
  ...Object.entries(OFFERED).flatMap(([kind, offers]) =>
    offers.flatMap((offer) => {
      const { id, group, numbers, steps = [] } = offer;
      const fields = numbers ? { lesson: `${id}-${parseInt(numbers)}` } : { [kind]: id };
      const within = group && group !== FIGURES ? `Run · ${group}` : KINDS[kind][0];
      return [
        resultOf(offer, within, fields, group === FIGURES ? 0 : kind === "lesson" ? 1 : group ? 4 : 3),
        ...steps.map((step) =>
          resultOf(step, `Step of “${offer.title}”`, { ...fields, steps: [step.id] }, 2),
        ),
      ];
    }),
  ),
  ...["compare", "playground", "join", "end"].map((show) =>
    resultOf({ title: KINDS[show][0] }, "", { show }, 3),
  ),
].sort((a, b) => a.rank - b.rank);

/** @param {() => string} lecture returns its title @param {(fields: Fields) => void} add */
export function offerLibrary(lecture, add) {
  const dialog = /** @type {HTMLDialogElement} */ (byId("library"));
  const [input, list] = [/** @type {HTMLInputElement} */ (byId("find-item")), byId("found-items")];
  const view = new ItemView({ lecture });
  let [found, at, timer] = [RESULTS, 0, 0];
  /** The chosen result, with the changes made to it here. @type {Fields} */
  let fields = {};

  /** @param {string} [step] */
  const preview = (step) => {
    clearTimeout(timer);
    setText(byId("library-minutes"), "");
    view.root.ariaBusy = "true";
    const own = (timer = window.setTimeout(async () => {
      const { minutes, problem } = await described(fields);
      if (own !== timer) return;
      setText(byId("library-minutes"), problem ? "" : `This adds ${counted(minutes, "minute")}.`);
      void view.show(fields, step);
    }, PAUSE_MS));
  };
  /** @param {number} place */
  const choose = (place) => {
    list.children[at]?.setAttribute("aria-selected", "false");
    list.children[(at = place)].setAttribute("aria-selected", "true");
    list.children[at].scrollIntoView({ block: "nearest" });
    input.setAttribute("aria-activedescendant", list.children[at].id);
    fields = structuredClone(found[at].fields);
    byId("library-fields").replaceChildren(make("h2", found[at].title), pickerFor(fields, preview, true));
    preview();
  };
  const search = () => {
    const asked = wordsOf(input.value);
    const matches = (/** @type {string[]} */ words) =>
      asked.every((part) => words.some((word) => word.startsWith(part)));
    // Without a word, the steps would bury their lessons.
    found = RESULTS.filter(({ words, fields }) => (asked.length > 0 ? matches(words) : !fields.steps));
    found.sort((a, b) => Number(matches(wordsOf(b.title))) - Number(matches(wordsOf(a.title))));
    const rows = found.map(({ title, facts }, place) => {
      const option = { id: `found-${place}`, role: "option", onclick: () => place === at || choose(place) };
      return make("li", option, make("b", title), " ", make("span.hint", facts));
    });
    list.replaceChildren(...rows);
    setText(
      byId("found-count"),
      found.length > 0 ? counted(found.length, "result") : "Nothing found. Try fewer words.",
    );
    byId("library-item").hidden = list.hidden = found.length === 0;
    if (found.length > 0) choose(0);
  };
  input.oninput = search;
  input.onkeydown = list.onkeydown = (event) => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === "Escape")
      dialog.close(); // A search field would only clear itself.
    else if (event.key === "Enter" && !event.isComposing) byId("library-add").click();
    else if (!by) return;
    else if (found[at + by]) choose(at + by);
    event.preventDefault();
  };
  byId("library-add").onclick = () => {
    if (found.length === 0) return;
    dialog.close();
    // The second half of a double click would land on Undo.
    addEventListener("click", (event) => event.detail > 1 && event.stopPropagation(), {
      capture: true,
      once: true,
    });
    add(structuredClone(fields));
  };
  byId("library-close").onclick = () => dialog.close();
  byId("library-view").append(view.root, view.pager);
  return () => {
    dialog.showModal();
    input.select();
    if (list.hasChildNodes()) preview();
    else search();
  };
}
