/** Draws a slide or a poll in the editor with the wall's own component. */
import { make } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import { SlideView } from "../wall/slide.js";
import { post, textOf } from "./draft.js";

/** The views in each preview, and the text that it has asked for last. @type {WeakMap<HTMLElement, {views: SlideView[], asked: string}>} */
const previews = new WeakMap();

/** Show an item's slides. If it has none yet, the earlier ones fade, and its row says why. @param {HTMLElement} host @param {import("./draft.js").Fields} fields */
export async function drawPreview(host, fields) {
  const preview = previews.get(host) ?? { views: [], asked: "" };
  const asked = (preview.asked = textOf({ head: {}, entries: [{ fields }] }));
  previews.set(host, preview);
  /** @type {Slide[] | undefined} */
  const slides = (await post("teach/preview.json", asked).catch(() => null))?.slides;
  if (asked !== preview.asked) return;
  host.toggleAttribute("data-stale", !slides);
  if (!slides) return;
  const { views } = preview;
  for (const view of views.splice(slides.length)) {
    view.close();
    view.root.parentElement?.remove();
  }
  while (views.length < slides.length) views.push(new SlideView(host.appendChild(make("div"))));
  host.ariaLabel = `Preview: ${counted(slides.length, "slide")}`;
  await Promise.all(slides.map((slide, place) => views[place].show(slide)));
}
