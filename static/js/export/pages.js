/** Shows each slide on the hidden wall, and collects what a file needs of it. Lengths are in the wall's pixels. */
import { address } from "../core/connection.js";
import { describe } from "../diagram/description.js";
import { base64, canvasOf, onWhite } from "../panels/sharing/snapshot.js";
import { imageOf, sentenceOf } from "../pdf/reader.js";
import { HEIGHT_PX, WIDTH_PX } from "./hidden-wall.js";
import { loadLibrary } from "./loading.js";
import { notesOf } from "./notes.js";
import { indexed, pixelsOf } from "./palette.js";
import { clustersBox, textsOf } from "./texts.js";

/** @import { Job } from "./download.js" */
/** @typedef {{ box: DOMRect, source: string, alt: string }} PageImage `source` is a data URL */
/**
 * @typedef {object} FilePage
 * @property {string} layout the wall's name for it
 * @property {import("./texts.js").PageText[]} texts its words by their roles, for a file that can be edited
 * @property {SVGElement | null} words the same as lines and boxes, for one that can't
 * @property {PageImage[]} images
 * @property {string} notes
 * @property {string} language
 * @property {string} [section] the title of the part that begins here
 * @property {{ box: DOMRect, text: string, url: string }} [link]
 */

/** Pixels of a picture for each of the wall's. It's sharp on a 4K projector. */
const SCALE = 2;
/** A ring or a label may reach this far beyond its picture's box. */
const MARGIN_PX = 10;
/** A picture in a table leaves this much room for the lines between the rows. */
const RULE_PX = 2;
/** The parts of a picture that are read out line by line. */
const LINES = "tr, li:not([data-coming]), h3, dl, [role=row], .advice, .take-verdict, .take-note";
/** It's below the widest picture. */
const LINK_BOX = new DOMRect(36, 1036, 1700, 40);
/** These hosts mean another machine, or none, to somebody who opens the file elsewhere. */
const PRIVATE_HOST =
  /^([^.]*|.*\.(local|localhost)|(0|10|127|169\.254|192\.168|172\.(1[6-9]|2\d|3[01]))\.[\d.]+)$/;
/** @type {Partial<Record<Slide["kind"], string>>} */
const ONLY_LIVE = {
  join: "The code for phones is left out, because voting needs the app.",
  playground: "The live playground is left out, because it needs the app.",
};
/** @type {FilePage} */
const BLANK = { layout: "picture", texts: [], words: null, images: [], notes: "", language: "en" };

/**
 * Return a title page, and one page for each press. A run's press rests on the slide after it.
 * @param {DownloadedSlides} lecture @param {"powerpoint" | "pdf"} format @param {Job} job
 */
export async function pagesOf({ title, parts }, format, job) {
  for (const { title, problem } of parts) if (problem) job.remarks.add(`“${title}” is left out. ${problem}`);
  const slides = parts.flatMap((part) => part.slides);
  const [opening] = slides;
  /** Neighbours often have the same picture. @type {Map<string, string>} */
  const drawn = new Map();
  /** @type {FilePage[]} */
  const pages = [];
  for (const part of parts) {
    for (const { kind } of part.slides) if (ONLY_LIVE[kind]) job.remarks.add(ONLY_LIVE[kind]);
    const rests = part.slides.filter(({ kind }) => kind !== "run" && !ONLY_LIVE[kind]);
    const [notes, first] = [notesOf(rests, part.notes), pages.length];
    for (const [place, slide] of rests.entries()) {
      job.progress("Drawing the slides. Keep this tab in view.", slides.indexOf(slide) / slides.length);
      const page = slide.pdf ? await pdfPage(slide.pdf, job) : await wallPage(slide, format, drawn, job);
      if (page) pages.push({ ...page, notes: notes[place] });
    }
    if (pages[first] && parts.length > 1) pages[first].section = part.title;
  }
  if (pages.length === 0) throw new Error(["There’s no slide to save.", ...job.remarks].join(" "));
  // A lecturer's own PDF, or a heading at the start, is a title page already.
  if (opening.kind !== "join" && ["picture", "poster"].includes(pages[0].layout)) return pages;
  const empty = { crumb: "", kicker: "", number: "", html: "", question: null, picture: null };
  const page = await wallPage({ ...opening, ...empty, kind: "poster", title }, format, drawn, job);
  // On the projector, the opening join slide has the title, so its notes belong here.
  const [notes] = opening.kind === "join" ? notesOf([opening], parts[0].notes) : [""];
  return [{ ...page, layout: "title", notes, section: parts.length > 1 ? title : "" }, ...pages];
}

/** @param {Slide} slide @param {string} format @param {Map<string, string>} drawn @param {Job} job @returns {Promise<FilePage>} */
async function wallPage(slide, format, drawn, { wall, remarks }) {
  await wall.show(slide, format);
  const images = [];
  for (const [part, box] of picturesOf(wall, format)) {
    const picture = wall.copy(wall.all(".wall-picture")[0], box);
    const key = new XMLSerializer().serializeToString(picture);
    const source = drawn.get(key) ?? (await pngOf(await canvasOf(picture, SCALE)));
    drawn.set(key, source);
    images.push({ box, source, alt: altOf(part) });
  }
  for (const image of /** @type {HTMLImageElement[]} */ (wall.all("img")))
    if (image.naturalWidth > 0) images.push(ownImage(image));
  if (wall.all(".wall-image > p").length > 0)
    remarks.add(`Couldn’t load an image on “${slide.title || slide.crumb}”, so it’s left out.`);
  const [layout = "", { lang }] = [wall.view.root.dataset.layout, wall.view.root];
  const page = { ...BLANK, layout, images, language: lang };
  if (format === "pdf") return { ...page, words: wall.copy(wall.all(".wall-words")[0]) };
  return { ...page, texts: textsOf(wall) };
}

/** Return the parts of a slide that become images, each with its box. @param {Job["wall"]} wall @param {string} format @returns {[HTMLElement, DOMRect][]} */
function picturesOf(wall, format) {
  /** @param {DOMRect} box @param {number} px */
  const grown = ({ x, y, width, height }, px) => new DOMRect(x - px, y - px, width + 2 * px, height + 2 * px);
  const [table] = wall.all(".mode-table");
  if (table && format === "powerpoint") {
    const box = grown(clustersBox(table), -RULE_PX);
    return wall.all(".mode-table:not(.with-advice) .clusters").map((part) => [part, box]);
  }
  // A slider's track stands outside the picture's box, below the words.
  const parts = wall.all(".wall-picture, [data-layout=beside] .drag-track");
  return parts.map((part) => [part, grown(part.getBoundingClientRect(), MARGIN_PX)]);
}

/** Return what a screen reader would get of a picture: its figures, then its tables and its arrows so far. @param {HTMLElement} part */
function altOf(part) {
  /** @type {NodeListOf<HTMLElement>} */
  const lines = part.querySelectorAll(LINES);
  // A PowerPoint file loses the line breaks here, so cells get commas, and each line a full stop.
  const texts = [...lines].map(({ innerText }) =>
    innerText
      .trim()
      .replace(/\s*\t\s*/g, ", ")
      .replace(/\s+/g, " "),
  );
  const sentences = [describe(part), ...texts].filter(Boolean).map((each) => each.replace(/\.?$/, "."));
  return sentences.join(" ") || part.innerText;
}

/** A palette makes it a third of the size of the browser's own PNG. @param {HTMLCanvasElement} canvas */
async function pngOf(canvas) {
  const { encode } = await loadLibrary("slides/png");
  const { palette, indices } = indexed(pixelsOf(canvas)) ?? {};
  const { width, height } = canvas;
  return `data:image/png;base64,${base64(encode({ width, height, palette, data: indices, channels: 1 }))}`;
}

/** Return the largest box of an image's shape in the middle of another. @param {DOMRect} box @param {number} ratio */
function fitted({ x, y, width, height }, ratio) {
  const [ownWidth, ownHeight] = [Math.min(width, height * ratio), Math.min(height, width / ratio)];
  return new DOMRect(x + (width - ownWidth) / 2, y + (height - ownHeight) / 2, ownWidth, ownHeight);
}

/** @param {HTMLImageElement} image @returns {PageImage} */
function ownImage(image) {
  const box = fitted(image.getBoundingClientRect(), image.naturalWidth / image.naturalHeight);
  const isDrawing = /^data:image\/svg|\.svg(\?|$)/.test(image.src);
  const scale = isDrawing ? SCALE : Math.min(SCALE, image.naturalWidth / box.width);
  const canvas = onWhite(image, box.width * scale, box.height * scale);
  const isPhoto = /^data:image\/(jpeg|webp)|\.(jpe?g|webp)(\?|$)/i.test(image.src);
  return { box, source: canvas.toDataURL(isPhoto ? "image/jpeg" : "image/png", 0.9), alt: image.alt };
}

/** @param {PdfPage} page @param {Job} job @returns {Promise<FilePage | null>} */
async function pdfPage(page, { remarks }) {
  try {
    const { src, alt, width, height, lang } = await imageOf(page, page.page, 1.25 * WIDTH_PX);
    const box = fitted(new DOMRect(0, 0, WIDTH_PX, HEIGHT_PX), width / height);
    remarks.add(`The pages of ${page.name} are pictures, so you can’t edit their text.`);
    return { ...BLANK, images: [{ box, source: src, alt }], language: lang || "en" };
  } catch (problem) {
    remarks.add(`${sentenceOf(problem)} What couldn’t be read is left out.`);
    return null;
  }
}

/** @param {string} title @param {Uint8Array} gif @returns {FilePage} */
export function animationPage(title, gif) {
  const [box, source] = [new DOMRect(0, 0, WIDTH_PX, HEIGHT_PX), `data:image/gif;base64,${base64(gif)}`];
  return {
    ...BLANK,
    images: [{ box, source, alt: `${title}: an animation of the slides before this one.` }],
  };
}

/** Link the last page to the last run, if other people can reach this app. @param {FilePage[]} pages @param {DownloadedPart[]} parts */
export function addLink(pages, parts) {
  const path = parts.flatMap(({ slides }) => slides).findLast(({ link }) => link)?.link;
  if (!path || PRIVATE_HOST.test(location.hostname)) return;
  const text = `Open the live run at ${location.host}`;
  pages[pages.length - 1].link = { box: LINK_BOX, text, url: address(path.slice(1)) };
}
