/** A site of plain files has no file for a draft's handout or a practice sheet, so the page asks the engine for it. */
import { address, request } from "../core/connection.js";
import { byId, make, setText } from "../core/dom.js";
import { writeProse } from "../wall/prose.js";
import { post, reasonOf, textOf } from "./draft.js";
import { currentId, versionsOf } from "./stored.js";

/** The tags and attributes of `templates/teach/sheet.html`, besides those of prose. */
const KEPT = [
  ..."main article header section div figure form label input button h1 h2 h3 span b i".split(" "),
  ..."id class lang role aria-label aria-hidden type name data-answers data-picture data-asked data-pdf".split(
    " ",
  ),
];

/** Put the handout into the page, or else say why not. Returns whether it's there. */
export async function fillSheet() {
  const draft = versionsOf(currentId()).pop();
  const { practice } = byId("making").dataset;
  if (!practice && !draft?.entries.length) {
    location.replace(address("teach/new"));
    return false;
  }
  try {
    const answer =
      draft && !practice
        ? await post(`teach/new/print${location.search}`, textOf(draft))
        : await (await request(`practice/${practice}/print${location.search}`)).json();
    if (!answer.ok) throw new Error(answer.error.says);
    const sheet = make("div");
    writeProse(sheet, answer.html, KEPT);
    byId("main").replaceWith(...sheet.children);
    document.title = `${document.querySelector("h1")?.textContent} · ${document.title}`;
    return true;
  } catch (problem) {
    document.getElementById("engine-failure")?.remove(); // It would say the same.
    setText(byId("making"), reasonOf(problem));
    return false;
  }
}
