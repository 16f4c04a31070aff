/**
 * Exports the diagram as a standalone picture. The SVG contains every colour and font of the current theme,
 * so it needs no style sheet; the PNG is made from it.
 */
import { request } from "../../core/connection.js";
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
  "stroke-linecap": "butt",
  "stroke-linejoin": "miter",
  opacity: "1",
  "paint-order": "normal",
  "font-family": "",
  "font-size": "",
  "font-weight": "400",
  "text-anchor": "start",
  "text-decoration-line": "none",
};
/** Properties that children don't inherit. */
const OWN = ["opacity", "text-decoration-line"];
/** Attributes to keep: an element's position and size. */
const GEOMETRY =
  /^(d|x|y|x1|x2|y1|y2|cx|cy|r|rx|ry|width|height|transform|viewBox|points|dx|dy|id|pathLength|orient|ref[XY]|marker.*|pattern.*|opacity|stroke-dasharray|font-size)$/;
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
  const style = getComputedStyle(document.documentElement);
  const colour = (/** @type {string} */ name) => style.getPropertyValue(name).trim();
  const root = make("svg", {
    width,
    height: height + CAPTION_HEIGHT,
    viewBox: `0 0 ${width} ${height + CAPTION_HEIGHT}`,
    "text-rendering": "geometricPrecision",
  });
  root.append(make("title", {}, title), make("desc", {}, `${sentence} ${origin}`));
  root.append(make("rect", { width, height: height + CAPTION_HEIGHT, fill: colour("--paper") }));
  for (const layer of layers) {
    const own = getComputedStyle(layer);
    const group = make(
      "g",
      Object.fromEntries(
        ["font-family", "font-size", "font-weight"].map((name) => [name, own.getPropertyValue(name)]),
      ),
    );
    for (const child of layer.children) group.append(...copied(child, own));
    root.append(group);
  }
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
  return root;
}

/** Return the picture's caption: the narrator's sentence, and the run it comes from. @param {Page} page @returns {[string, string]} */
function captions(page) {
  const { run } = /** @type {ClusterState} */ (page.store.state);
  const told = document.getElementById("narration-text")?.textContent;
  const modified = run.modified.length > 0 ? ` · Modified: ${run.modified.join(", ")} off` : "";
  return [
    told ?? "",
    `Follow the Leader · ${run.title ?? run.system} · seed ${run.seed} · ${seconds(page.store.newest, page.store.shownUs)}${modified}`,
  ];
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

/** Return a typeface as a rule that contains its file, or "" if it can't be loaded. @param {string} family */
async function embedded(family) {
  const file = `static/vendor/${family.toLowerCase().replace(" ", "-")}.woff2`;
  const response = await request(file).catch(() => null);
  if (!response?.ok) return "";
  const bytes = Array.from(new Uint8Array(await response.arrayBuffer()), (byte) => String.fromCharCode(byte));
  const source = `data:font/woff2;base64,${btoa(bytes.join(""))}`;
  return `@font-face { font-family: "${family}"; font-weight: 400 700; src: url(${source}) }`;
}

/** Return a picture as text, with the typefaces that it was laid out for. @param {SVGElement} picture */
async function serialized(picture) {
  const families = [...document.fonts].map(({ family }) => family.replaceAll('"', ""));
  const rules = await Promise.all(families.map(embedded));
  picture.append(make("style", {}, rules.join("")));
  // Slide programs ignore those typefaces. Arial is about as wide as ours, so the labels still fit.
  for (const each of picture.querySelectorAll("[font-family]"))
    each.setAttribute("font-family", String(each.getAttribute("font-family")).replace("system-ui", "Arial"));
  return new XMLSerializer().serializeToString(picture);
}

/** Return the picture as SVG text. @param {Page} page */
export const svgText = (page) => serialized(drawing(page));

/** Return the picture as a PNG. @param {Page} page */
export const pngBlob = (page) => rasterize(drawing(page));

/** Turn a standalone picture into a PNG, at twice the screen's resolution. @param {SVGElement} picture @returns {Promise<Blob>} */
export async function rasterize(picture) {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(await serialized(picture))}`;
  await image.decode();
  const canvas = document.createElement("canvas");
  canvas.width = image.naturalWidth * PNG_SCALE;
  canvas.height = image.naturalHeight * PNG_SCALE;
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob === null ? reject(new Error("no picture")) : resolve(blob)), "image/png"),
  );
}
