// @ts-check
/**
 * The legend explains the marks on the diagram, each one from its first appearance. Most marks come and go
 * within a moment, so an explanation stays a little longer than its mark.
 */
import { setText } from "../core/dom.js";
import { worded } from "../core/store.js";

/** How long an explanation stays, in virtual time. */
const STAYS_US = 10_000_000;

/** Keep a legend up to date. @param {HTMLElement} legend its items name their marks as CSS selectors @param {Page} page */
export function explainMarks(legend, { diagram, store }) {
  const items = /** @type {HTMLElement[]} */ ([...legend.children]);
  /** @type {Map<HTMLElement, number>} when each mark was last on the diagram */
  const seenUs = new Map();
  const texts = items.map(({ lastChild }) => lastChild?.textContent ?? "");
  let system = "";
  const update = () => {
    const { title = "" } = store.state?.run ?? {};
    if (title !== system && diagram.host.matches(".skinned") === (title !== "")) {
      system = title;
      seenUs.clear();
      items.forEach(
        ({ lastChild }, place) => lastChild instanceof Text && (lastChild.data = worded(texts[place])),
      );
      setText(legend.querySelector("#imitated b"), `Behaves like ${title}`);
    }
    for (const item of items) {
      // Figures that aren't needed are kept for reuse, without being shown.
      const mark = `${item.dataset.mark}:not([display="none"], [display="none"] *)`;
      if (diagram.host.querySelector(mark) !== null) seenUs.set(item, store.shownUs);
      const agoUs = store.shownUs - (seenUs.get(item) ?? -Infinity);
      item.hidden = agoUs < 0 || agoUs > STAYS_US;
    }
  };
  diagram.host.addEventListener("drawn", update);
  update();
}
