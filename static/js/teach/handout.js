/** Draws the pictures of a handout, and prints it. */
import { byId, offerTheme, setText } from "../core/dom.js";
import { offerPalette } from "../header/palette-key.js";
import { setDirections } from "../wall/direction.js";
import { Figure } from "./figure.js";
import { fillSheet } from "./own-sheet.js";

/** Draw the pictures that are missing, one at a time because the server may have to play their runs. */
async function drawAll() {
  const missing = () => [
    .../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".sheet-picture:not([data-drawn])")),
  ];
  setText(byId("pictures-say"), "Drawing the pictures…");
  for (const figure of missing()) await new Figure(figure).show().catch(() => figure.replaceChildren());
  const images = await Promise.allSettled([...document.images].map((image) => image.decode()));
  const isWhole = missing().length === 0 && images.every(({ status }) => status === "fulfilled");
  setText(
    byId("pictures-say"),
    isWhole ? "" : "Couldn’t load some pictures. Reload the page before you print.",
  );
}

async function begin() {
  if (document.getElementById("making") && !(await fillSheet())) return;
  document.querySelectorAll(".handout :is(h1, h2, h3, p, .prose, .sheet-options)").forEach(setDirections);
  const figures = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".sheet-pdf"))];
  const pdfs = figures.length > 0 ? await import("../pdf/handout.js") : undefined;
  pdfs?.drawPdfs(figures);
  const drawing = drawAll();
  byId("print").addEventListener("click", () => drawing.then(pdfs?.whenDrawn).then(() => print()));
}

offerTheme();
offerPalette();
void begin();
