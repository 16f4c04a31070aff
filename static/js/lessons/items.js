/** Shows what came of each setting of a `try` or `decide` block, and of each sentence of a `your_system` block. */
import { make, setText } from "../core/dom.js";
import { told, verdictOf } from "./questions.js";
import { reveal } from "./reveal.js";

/** @param {LessonState} lesson */
export function drawItems({ items, playing, place }) {
  for (const row of document.querySelectorAll("[data-item]")) {
    const item = items[row.getAttribute("data-item") ?? ""];
    const isPlaying = playing?.kind === "sentence" && playing.id === row.getAttribute("data-item");
    row.className = isPlaying ? "playing" : item === null ? "" : item.held ? "held" : "broken";
    row.toggleAttribute("data-solves", item?.solves === true);
    setText(row.querySelector(".state"), isPlaying ? "playing…" : "");
    drawMeasured(/** @type {HTMLElement} */ (row.querySelector(".measured")), isPlaying ? null : item);
    row.querySelector("button")?.setAttribute("aria-disabled", String(playing !== null));
    const isOnStage = place === `item:${row.getAttribute("data-item")}`;
    row.querySelector(".try-it")?.setAttribute("aria-current", String(isOnStage));
  }
  for (const says of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".try-says"))) {
    const tried = playing === null ? items[place?.replace("item:", "") ?? ""] : null;
    const isNew = says.hidden && Boolean(tried?.why);
    says.hidden = !tried?.why;
    if (says.dataset.says === tried?.why) continue;
    says.dataset.says = tried?.why ?? "";
    says.replaceChildren(told(make("span"), tried?.why ?? ""));
    // A decision has a cost, but no wrong answer.
    if (says.closest(".decision") === null) {
      says.dataset.result = tried?.solves ? "right" : "wrong";
      says.prepend(make("b", `${verdictOf(tried?.held ? tried.solves : null)}. `));
    } else {
      const best = says.parentElement?.querySelector("[data-best]")?.getAttribute("data-item");
      const isBest = place === `item:${best}` && Boolean(tried?.held);
      says.dataset.result = isBest ? "right" : "";
      if (isBest) says.prepend(make("b", "✓ That’s the best choice. "));
      else if (best && tried?.held) says.prepend(make("b", "There’s a better choice. "));
    }
    if (isNew) reveal(says);
  }
}

/** Show a measured result, if there is one. @param {HTMLElement} element @param {LessonItem | null} item */
function drawMeasured(element, item) {
  element.hidden = item === null;
  const text = item === null ? "" : `${item.number ?? ""} ${item.says}`.trim();
  const says = item === null ? "" : `${item.held} ${text}`;
  if (element.dataset.says === says) return;
  element.dataset.says = says;
  element.dataset.held = String(item?.held ?? "");
  if (item === null) return element.replaceChildren();
  // A setting's results stand in a narrow column, where a line should only break between two of them.
  told(element, item.why === null ? text : text.replace(/(?<!,) /g, "\u00a0"));
  // The result of a setting to try is neither right nor wrong.
  if (item.held && item.why !== null) return;
  element.prepend(make("span.mark", item.held ? "✓ " : "✗ This run went differently. "));
}
