/** The answer sheet: shows a plan's questions, and opens its folded parts for paper or for a search. */
import { byId, make } from "../core/dom.js";
import "../lessons/article.js";

const unfold = /** @type {HTMLInputElement} */ (byId("unfold"));

function showTarget() {
  const target = document.querySelector(".paragraphs :target");
  if (!target?.matches(".paragraph, .detail")) return;
  // A filter may be hiding the answer.
  for (const id of ["only-first", "only-openings"]) {
    const box = document.getElementById(id);
    if (box instanceof HTMLInputElement) box.checked = false;
  }
  target.closest("details")?.toggleAttribute("open", true);
}

/** Take out the answers that the address doesn't name, if it names any that exist. */
function keepWanted() {
  const address = new URL(location.href);
  const wanted = address.searchParams.getAll("question");
  const answers = [...document.querySelectorAll(".paragraph")];
  if (!answers.some(({ id }) => wanted.includes(id))) return;
  for (const answer of answers) if (!wanted.includes(answer.id)) answer.remove();
  for (const topic of document.querySelectorAll(".topics > section:not(:has(.paragraph))")) {
    document.querySelector(`.letters [href="#${topic.id}"]`)?.remove();
    topic.remove();
  }
  address.searchParams.delete("question");
  const all = make("a", { href: address.href }, "Show all the answers");
  document.querySelector(".lead")?.after(make("p.no-print", "These are your plan’s questions. ", all));
}

function applyUnfold() {
  for (const each of document.querySelectorAll(".paragraph details"))
    each.toggleAttribute("open", unfold.checked);
}

unfold.addEventListener("change", applyUnfold);
// After Back, the browser restores the tick without a change event.
addEventListener("pageshow", () => setTimeout(() => unfold.checked && applyUnfold()));
addEventListener("hashchange", () => {
  showTarget();
  document.querySelector(":target")?.scrollIntoView();
});
keepWanted();
showTarget();
