/** Writes pages as a PDF of the size of Beamer's 16:9 frames. Its words are text, in the projector's typefaces. */
import { request } from "../core/connection.js";
import { make } from "../core/dom.js";
import { base64 } from "../panels/sharing/snapshot.js";
import { HEIGHT_PX, NUMBER_BOX, WIDTH_PX } from "./hidden-wall.js";
import { loadLibrary, NOT_LOADED } from "./loading.js";
import { hex, PdfTags } from "./pdf-tags.js";

/** Beamer's frame is 160 mm wide. */
const POINTS_PER_PX = (160 * 72) / 25.4 / WIDTH_PX;
const TYPEFACES = ["inter-400", "inter-700", "jetbrains-mono-400", "jetbrains-mono-700"];
/** Our typefaces have no italics, so letters are slanted, as in a browser. */
const SLANT = 0.25;
/** Pixels for each of the wall's, in a line that's drawn as a picture. */
const SCALE = 3;
/** Code and marks in one row have slightly different baselines. */
const ROW_GAP_PX_MIN = 10;

/** @param {string} title @param {import("./pages.js").FilePage[]} pages @param {import("./download.js").Job} job */
export async function writePdf(title, pages, job) {
  const { jsPDF } = await loadLibrary("slides/jspdf");
  const format = points(WIDTH_PX, HEIGHT_PX);
  const file = new jsPDF({
    unit: "pt",
    format,
    orientation: "landscape",
    compress: true,
    putOnlyUsedFonts: true,
  });
  file.setDocumentProperties({ title: hex(title), creator: "Follow the Leader" });
  for (const name of TYPEFACES) {
    const response = await request(`static/vendor/slides/${name}.ttf`).catch(() => null);
    if (!response?.ok) throw new Error(NOT_LOADED);
    file.addFileToVFS(name, base64(new Uint8Array(await response.arrayBuffer())));
    file.addFont(name, name, "normal");
  }
  const tags = new PdfTags(file);
  for (const [place, { layout, words, images, notes, link, language, section }] of pages.entries()) {
    job.progress("Writing the file…", place / pages.length);
    if (place > 0) file.addPage();
    if (section) file.outline.add(null, hex(section), { pageNumber: place + 1 });
    if (words) tags.tag({ language }, () => writeWords(file, words, job.remarks));
    for (const { box, source, alt } of images)
      tags.tag({ language, alt }, () =>
        file.addImage(source, ...points(box.x, box.y, box.width, box.height), undefined, "FAST"),
      );
    if (words && layout !== "title") tags.tag({ language }, () => writeNumber(file, place + 1));
    // A note's icon would cover the slide, so it's beside the page. Viewers still list it among the comments.
    const bounds = { x: -40, y: 0, w: 20, h: 20 };
    if (notes) file.createAnnotation({ type: "text", title: "Notes", contents: hex(notes), bounds });
    if (link) {
      file
        .setFont(TYPEFACES[0])
        .setFontSize(28 * POINTS_PER_PX)
        .setTextColor("#2563a8");
      tags.tag({ language: "en" }, () =>
        file.textWithLink(link.text, ...points(link.box.x, link.box.y + 30), { url: link.url }),
      );
    }
    await new Promise((resolve) => setTimeout(resolve)); // This lets the page hear a press on Cancel.
  }
  return blobOf(file);
}

/**
 * jsPDF writes only literal strings, in which readers change the byte 0x0D, as in "č", to a line feed. So it gets
 * hexadecimal digits, and their brackets are replaced here. That moves no byte, so the file's offsets stay right.
 * @param {any} file
 */
function blobOf(file) {
  const text = String(file.output()).replace(/\/(Title|Contents) \((feff[\da-f]*)\)/g, "/$1 <$2>");
  return new Blob([Uint8Array.from(text, (byte) => byte.charCodeAt(0))], { type: "application/pdf" });
}

/** @param {any} file @param {number} number */
function writeNumber(file, number) {
  const [x, y, size] = points(NUMBER_BOX.right, NUMBER_BOX.y + 24, 24);
  file.setFont(TYPEFACES[0]).setFontSize(size).setTextColor("#44546a");
  file.text(String(number), x, y, { align: "right", charSpace: 0 });
}

/** @param {...number} lengthsPx */
const points = (...lengthsPx) => lengthsPx.map((px) => px * POINTS_PER_PX);

/** @param {Element} element @param {...string} names */
const lengthsOf = (element, ...names) => points(...names.map((name) => Number(element.getAttribute(name))));

/** @param {Element} element @param {string} name */
const channelsOf = (element, name) =>
  (element.getAttribute(name)?.match(/\d+/g) ?? []).slice(0, 3).map(Number);

/** @param {any} file @param {SVGElement} words @param {Set<string>} remarks */
function writeWords(file, words, remarks) {
  const lines = [...words.querySelectorAll("text")];
  /** Without a space after a row's last word, a screen reader would join it to the next row's first. @param {SVGTextElement} line */
  const endingOf = (line) => {
    const [own, next] = [line, lines[lines.indexOf(line) + 1]].map((each) => Number(each?.getAttribute("y")));
    return Math.abs(next - own) > ROW_GAP_PX_MIN ? " " : "";
  };
  for (const each of words.querySelectorAll("rect, text"))
    if (!(each instanceof SVGTextElement)) drawBox(file, each);
    else if (!writeLine(file, each, endingOf(each))) {
      paintLine(file, each);
      remarks.add("Our typefaces lack some of your characters, so the lines that have them are pictures.");
    }
}

/** @param {any} file @param {Element} box */
function drawBox(file, box) {
  const isLine = box.hasAttribute("stroke");
  if (isLine) file.setDrawColor(...channelsOf(box, "stroke")).setLineWidth(...lengthsOf(box, "stroke-width"));
  else file.setFillColor(...channelsOf(box, "fill"));
  file.roundedRect(...lengthsOf(box, "x", "y", "width", "height", "rx", "rx"), isLine ? "S" : "F");
}

/** Return a canvas that's ready to measure or draw a line. @param {Element} line @param {HTMLCanvasElement} [canvas] */
function penFor(line, canvas = make("canvas")) {
  const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  const [style, weight, size, family] = ["style", "weight", "size", "family"].map((name) =>
    line.getAttribute(`font-${name}`),
  );
  pen.font = `${style} ${weight} ${size}px ${family}`;
  return pen;
}

/** Return a line's left, baseline and width in points, as the browser has set it. @param {Element} line */
function placeOf(line) {
  const text = line.textContent ?? "";
  const [x, y, spacing] = lengthsOf(line, "x", "y", "letter-spacing");
  const width = penFor(line).measureText(text).width * POINTS_PER_PX + spacing * text.length;
  return [line.getAttribute("text-anchor") === "end" ? x - width : x, y, width];
}

/** Write a line as text, and return whether its typeface has all its characters. @param {any} file @param {Element} line @param {string} ending */
function writeLine(file, line, ending) {
  const text = (line.textContent ?? "").replace(/\s/g, " ");
  const family = line.getAttribute("font-family")?.includes("monospace") ? "jetbrains-mono" : "inter";
  file.setFont(`${family}-${Number(line.getAttribute("font-weight")) >= 600 ? 700 : 400}`);
  const { metadata } = file.getFont();
  if (![...text].every((letter) => metadata.characterToGlyph(letter.codePointAt(0)))) return false;
  file.setFontSize(...lengthsOf(line, "font-size")).setTextColor(...channelsOf(line, "fill"));
  const [x, y, width] = placeOf(line);
  // The library doesn't kern, so the letters move together until the line has the browser's width.
  const charSpace = (width - file.getTextWidth(text)) / text.length;
  const slant = line.getAttribute("font-style") === "italic" ? SLANT : 0;
  // The slant is about the page's bottom edge, so it would move the whole line to the right.
  const shift = slant * (HEIGHT_PX * POINTS_PER_PX - y);
  file.text(text + ending, x - shift, y, { charSpace, angle: new file.Matrix(1, 0, slant, 1, 0, 0) });
  return true;
}

/** Draw a line with the browser's own typefaces. @param {any} file @param {Element} line */
function paintLine(file, line) {
  const [[x, y, width], [size]] = [placeOf(line), lengthsOf(line, "font-size")];
  const [widthPx, sizePx] = [width / POINTS_PER_PX, size / POINTS_PER_PX];
  const canvas = make("canvas", { width: Math.ceil(SCALE * widthPx) || 1, height: SCALE * 1.3 * sizePx });
  const pen = penFor(line, canvas);
  pen.scale(SCALE, SCALE);
  pen.fillStyle = line.getAttribute("fill") ?? "";
  pen.fillText(line.textContent ?? "", 0, sizePx, widthPx);
  file.addImage(canvas.toDataURL(), x, y - size, width, 1.3 * size, undefined, "FAST");
}
