/**
 * Exports the diagram as a standalone picture. The SVG is on white, and contains every colour and font,
 * so it needs no style sheet; the PNG is made from it.
 */
import { request } from "../../core/connection.js";
import { capital } from "../../core/phrases.js";
import { fit } from "../../diagram/svg.js";
import { seconds } from "../../core/vocabulary.js";

const SVG = "http://www.w3.org/2000/svg";
/** The style properties to copy, with their default values. @type {Record<string, string>} */
const DEFAULTS = {
  fill: "rgb(0, 0, 0)",
  "fill-opacity": "1",
  stroke: "none",
  "stroke-width": "1px",
  "stroke-opacity": "1",
  "stroke-dasharray": "none",
  "stroke-dashoffset": "0px",
  "stroke-linecap": "butt",
  "stroke-linejoin": "miter",
  opacity: "1",
  "vector-effect": "none",
  "paint-order": "normal",
  "font-family": "",
  "font-size": "",
  "font-weight": "400",
  "text-anchor": "start",
  "text-decoration-line": "none",
};
/** Properties that children don't inherit. */
const OWN = ["opacity", "text-decoration-line", "vector-effect"];
/** Attributes to keep: an element's position and size. */
const GEOMETRY =
  /^(d|x|y|x1|x2|y1|y2|cx|cy|r|rx|ry|width|height|transform|viewBox|points|dx|dy|id|pathLength|textLength|lengthAdjust|orient|ref[XY]|marker.*|pattern.*|opacity|stroke-dasharray|font-size)$/;
/** Invisible shapes that only catch the pointer, and buttons. */
const UNSEEN = ".grip, .hit, .region-button";
const PNG_SCALE = 2;
const CAPTION_HEIGHT = 64;

/** @param {Page} page @returns {SVGElement} */
export function drawing(page) {
  const { isSpaceTime } = page.stage.look;
  const cluster = document.querySelector("#diagram > .overview") ? ".overview" : ":not(.overview)";
  const layers = /** @type {SVGSVGElement[]} */ ([
    ...document.querySelectorAll(`#diagram > svg${isSpaceTime ? ".space-time" : cluster}`),
  ]);
  return standalone(
    layers,
    `A ${isSpaceTime ? "space-time diagram" : "replication cluster"} at ${seconds(page.store.newest, page.store.shownUs)}`,
    captions(page),
  );
}

/**
 * Copy drawings of one size into a single picture, with two lines of caption below.
 * @param {SVGSVGElement[]} layers @param {string} title @param {[string, string]} caption @returns {SVGElement}
 */
export function standalone(layers, title, [sentence, origin]) {
  const box = layers[0].viewBox.baseVal;
  const [width, height] = [Math.ceil(box.width), Math.ceil(box.height)]; // A PNG has whole pixels.
  // The page's own diagram turns light for this copy, and back before it's painted again.
  const host = layers[0].closest(".diagram") ?? layers[0];
  host.toggleAttribute("data-exported", true);
  const style = getComputedStyle(host);
  const colour = (/** @type {string} */ name) => style.getPropertyValue(name).trim();
  const root = make("svg", {
    width,
    height: height + CAPTION_HEIGHT,
    viewBox: `0 0 ${width} ${height + CAPTION_HEIGHT}`,
    "text-rendering": "geometricPrecision",
  });
  root.append(make("title", {}, title), make("desc", {}, `${sentence} ${origin}`));
  root.append(make("rect", { width, height: height + CAPTION_HEIGHT, fill: colour("--paper") }));
  root.append(...layers.map(contentsOf));
  const text = (
    /** @type {string} */ words,
    /** @type {number} */ y,
    /** @type {number} */ size,
    /** @type {string} */ fill,
  ) =>
    make(
      "text",
      { x: 16, y, fill, "font-size": size, "font-family": getComputedStyle(document.body).fontFamily },
      fitted(words, width - 32, size),
    );
  root.append(make("rect", { y: height, width, height: 1, fill: colour("--line") }));
  root.append(
    text(sentence, height + 26, 14, colour("--ink")),
    text(origin, height + 48, 12, colour("--ink-2")),
  );
  host.toggleAttribute("data-exported", false);
  return root;
}

/** Copy a drawing's shapes into a group that needs no style sheet. @param {SVGSVGElement} layer */
export function contentsOf(layer) {
  const own = getComputedStyle(layer);
  const names = ["font-family", "font-size", "font-weight", "text-anchor", "fill"];
  const group = make("g", Object.fromEntries(names.map((name) => [name, own.getPropertyValue(name)])));
  for (const child of layer.children) group.append(...copied(child, own));
  return group;
}

/** Return what kind of cluster a run has, such as `Async replication`. @param {ClusterState} state */
export function clusterName({ run, settings }) {
  let name = `${capital(String(settings.replication))} replication`;
  if (run.words) name = run.title ?? run.system;
  else if (run.dialect === "peers") name = "No single leader";
  return run.modified.length > 0 ? `${name} · Modified: ${run.modified.join(", ")} off` : name;
}

/** Return the picture's caption: the narrator's sentence, and the run it comes from. @param {Page} page @returns {[string, string]} */
function captions(page) {
  const told = document.getElementById("narration-text")?.textContent;
  return [told ?? "", `${clusterName(/** @type {ClusterState} */ (page.store.state))} · Follow the Leader`];
}

/** Shorten a text to fit a width. @param {string} words @param {number} width @param {number} size */
const fitted = (words, width, size) =>
  fit(words, width, `${size}px ${getComputedStyle(document.body).fontFamily}`);

/** Copy an element with its computed styles as attributes. Return nothing for a hidden one. @param {Element} element @param {CSSStyleDeclaration} above @returns {Node[]} */
function copied(element, above) {
  const style = getComputedStyle(element);
  const isDefinition = element.closest("defs") !== null;
  if (!isDefinition && (style.display === "none" || style.visibility === "hidden" || element.matches(UNSEEN)))
    return [];
  const copy = document.createElementNS(SVG, element.localName);
  for (const { name, value } of element.attributes) if (GEOMETRY.test(name)) copy.setAttribute(name, value);
  for (const [name, plain] of Object.entries(DEFAULTS)) {
    const value = style.getPropertyValue(name);
    const inherited = OWN.includes(name) ? plain : above.getPropertyValue(name);
    if (value !== inherited) paint(copy, name, value);
  }
  // A glow is for pictures that become pixels. A drawing program may hide a shape whose filter it doesn't know.
  if (style.filter !== "none" && element.closest(".wall")) copy.style.filter = style.filter;
  for (const name of ["marker-start", "marker-end"]) {
    const value = style.getPropertyValue(name);
    if (value !== "none" && value !== "") copy.setAttribute(name, value.replaceAll('"', ""));
  }
  for (const child of element.childNodes) {
    if (child instanceof Element) copy.append(...copied(child, style));
    else if (child instanceof Text) copy.append(child.data);
  }
  return [copy];
}

/** Set a style property as an attribute, in a form that every viewer supports. @param {Element} copy @param {string} name @param {string} value */
function paint(copy, name, value) {
  const clear = /^rgba\((\d+), (\d+), (\d+), ([\d.]+)\)$/.exec(value);
  if (clear !== null) {
    const [, red, green, blue, part] = clear;
    copy.setAttribute(name, Number(part) === 0 ? "none" : `rgb(${red}, ${green}, ${blue})`);
    if (Number(part) > 0 && Number(part) < 1) copy.setAttribute(`${name}-opacity`, part);
  } else if (name === "text-decoration-line") copy.setAttribute("text-decoration", value);
  else copy.setAttribute(name, value.replaceAll('url("#', "url(#").replaceAll('")', ")"));
}

/** @param {string} name @param {Record<string, string | number>} attributes @param {string} [text] @returns {SVGElement} */
function make(name, attributes, text = "") {
  const element = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
  element.textContent = text;
  return element;
}

/** The typefaces that have been loaded, as rules. A film needs them for each frame. @type {Map<string, string>} */
const typefaces = new Map();

/** Return a typeface as a rule that contains its file, or "" if it can't be loaded. @param {string} family */
async function embedded(family) {
  if (typefaces.has(family)) return typefaces.get(family);
  const file = `static/vendor/${family.toLowerCase().replace(" ", "-")}.woff2`;
  const response = await request(file).catch(() => null);
  if (!response?.ok) return "";
  const source = `data:font/woff2;base64,${base64(new Uint8Array(await response.arrayBuffer()))}`;
  typefaces.set(family, `@font-face { font-family: "${family}"; font-weight: 400 700; src: url(${source}) }`);
  return typefaces.get(family);
}

/** @param {Uint8Array} bytes */
export const base64 = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));

/** Replace the characters that XML can't hold. @param {string} text */
export const printable = (text) => text.replace(/[\0-\x08\v\f\x0e-\x1f\ufffe\uffff\p{Cs}]/gu, "\ufffd");

/** Return a picture as text, with the typefaces that it was laid out for. @param {SVGElement} picture */
async function serialized(picture) {
  // The page may have other typefaces too, such as those of a PDF.
  const rules = await Promise.all(["Inter", "JetBrains Mono"].map(embedded));
  picture.append(make("style", {}, rules.join("")));
  // Slide programs ignore those typefaces. Arial is about as wide as ours, so the labels still fit.
  for (const each of picture.querySelectorAll("[font-family]"))
    each.setAttribute("font-family", String(each.getAttribute("font-family")).replace("system-ui", "Arial"));
  return printable(new XMLSerializer().serializeToString(picture));
}

/** Return the picture as SVG text. @param {Page} page */
export const svgText = (page) => serialized(drawing(page));

/** Return the picture as a PNG. @param {Page} page */
export const pngBlob = (page) => rasterize(drawing(page));

/** Draw a standalone picture on white. @param {SVGElement} picture @param {number} scale */
export async function canvasOf(picture, scale) {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(await serialized(picture))}`;
  await image.decode();
  return onWhite(image, image.naturalWidth * scale, image.naturalHeight * scale);
}

/** @param {HTMLImageElement} image @param {number} widthPx @param {number} heightPx */
export function onWhite(image, widthPx, heightPx) {
  const canvas = document.createElement("canvas");
  [canvas.width, canvas.height] = [widthPx, heightPx].map((length) => Math.max(1, Math.round(length)));
  const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { willReadFrequently: true }));
  pen.fillStyle = "#fff";
  pen.fillRect(0, 0, canvas.width, canvas.height);
  pen.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas;
}

/** Turn a standalone picture into a PNG, at twice the screen's resolution. @param {SVGElement} picture @returns {Promise<Blob>} */
export async function rasterize(picture) {
  const canvas = await canvasOf(picture, PNG_SCALE);
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob === null ? reject(new Error("no picture")) : resolve(blob)), "image/png"),
  );
}
