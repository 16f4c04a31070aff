/** Reads PDFs with pdf.js, which loads on first use. Every error's message is a sentence for the lecturer. */
import { make } from "../core/dom.js";
import { downloadOptional } from "../site/download.js";
import { contentOf, notifyPdfChange, onPdfChange } from "./stored.js";

/** @typedef {{ about: import("./stored.js").StoredPdf, content: ArrayBuffer }} CheckedPdf */

const FILE_MEBIBYTES_MAX = 200;
/** These three are the same as in `server/teaching/lectures/slides/pdfs.py`. */
const PAGES_MAX = 1_000;
const NAME_CHARACTERS_MAX = 120;
const DIGEST_DIGITS = 16;

const FOLDER = `${new URL("../../vendor/pdf", import.meta.url)}/`;
const FONT_RETRY_MS = 3000;
const NO_READER = "Couldn’t load the PDF reader. Check your connection, and reload the page.";

/** @type {Promise<{ pdfjs: any, worker: any }> | undefined} */
let loading;

async function load() {
  try {
    const pdfjs = await import(`${FOLDER}pdf.js`);
    pdfjs.GlobalWorkerOptions.workerSrc = new URL("../../built/pdf-worker.js", FOLDER).href;
    const worker = new pdfjs.PDFWorker({ verbosity: 0 });
    await worker.promise;
    return { pdfjs, worker };
  } catch {
    loading = undefined;
    throw new Error(NO_READER);
  }
}

/** Gives pdf.js the fonts and encodings that a PDF doesn't embed. */
class FontLoader {
  /** @param {{ kind: string, filename: string }} wanted */
  async fetch({ kind, filename }) {
    const url = `${FOLDER}${kind === "cMapUrl" ? "cmaps" : "fonts"}/${filename}`;
    const font = await downloadOptional(url).catch(() => reopenOnArrival(url));
    if (!font) throw new Error(`Couldn’t load ${filename}.`);
    return font;
  }
}

/** Open the documents afresh once a font can be had, because they remember that it failed. @param {string} url */
function reopenOnArrival(url) {
  const reopen = () => [...opened.keys()].forEach(notifyPdfChange);
  setTimeout(() => downloadOptional(url).then(reopen, () => reopenOnArrival(url)), FONT_RETRY_MS);
}

/** Return a document of pdf.js, which takes `data` for itself. @param {ArrayBuffer} data @param {string} name */
async function open(data, name) {
  const { pdfjs, worker } = await (loading ??= load());
  const task = pdfjs.getDocument({
    data,
    worker,
    verbosity: 0,
    BinaryDataFactory: FontLoader,
    // Our Content-Security-Policy allows no WebAssembly, so the image decoders there are plain scripts.
    wasmUrl: `${FOLDER}decoders/`,
    useWasm: false,
  });
  try {
    const pdf = await task.promise;
    await pdf.getPage(pdf.numPages);
    return pdf;
  } catch (problem) {
    void task.destroy();
    throw new Error(
      /** @type {Error} */ (problem).name === "PasswordException"
        ? `${name} is locked with a password. Save a copy without one, and open that.`
        : `${name} is damaged, or isn’t a PDF. Export it again, and open the new file.`,
    );
  }
}

/** Ask for a file. It never resolves if the lecturer cancels. @returns {Promise<File>} */
export function chooseFile() {
  document.getElementById("pdf-file")?.remove();
  // Safari sends no event from an input that isn't in the page.
  const input = make("input", { type: "file", id: "pdf-file", accept: ".pdf,application/pdf", hidden: true });
  document.body.append(input);
  input.click();
  return new Promise((resolve) => (input.onchange = () => input.files?.[0] && resolve(input.files[0])));
}

/** Return a file's content and description. Throws if we can't show it. @param {File} file @returns {Promise<CheckedPdf>} */
export async function checkPdf(file) {
  const name = [...file.name].slice(0, NAME_CHARACTERS_MAX).join("").trim() || "The file";
  if (file.size > FILE_MEBIBYTES_MAX * 2 ** 20)
    throw new Error(
      `${name} is larger than ${FILE_MEBIBYTES_MAX} MiB. Export it with smaller pictures, or split it.`,
    );
  const content = await file.arrayBuffer().catch(() => {
    throw new Error(`Couldn’t read ${name}. Check that it’s still there, and choose it again.`);
  });
  const pdf = await open(content.slice(0), name);
  const pages = pdf.numPages;
  await pdf.loadingTask.destroy();
  if (pages > PAGES_MAX)
    throw new Error(
      `${name} has more than ${PAGES_MAX.toLocaleString("en")} pages. Split it, and open a part.`,
    );
  return { about: { name, digest: await digestOf(content), pages, bytes: file.size }, content };
}

/** @param {ArrayBuffer} content */
async function digestOf(content) {
  // A page on plain http has no `crypto.subtle`.
  const hash = crypto.subtle
    ? new Uint8Array(await crypto.subtle.digest("SHA-256", content))
    : (await import(`${FOLDER}sha256.js`).catch(() => Promise.reject(new Error(NO_READER)))).sha256(
        new Uint8Array(content),
      );
  const digits = Array.from(hash, (byte) => byte.toString(16).padStart(2, "0"));
  return digits.join("").slice(0, DIGEST_DIGITS);
}

/** The stored files that this window has opened, by digest. @type {Map<string, Promise<any>>} */
const opened = new Map();
onPdfChange((digest) => opened.delete(digest));

/** Return the document of a stored file. @param {PdfFile} file */
export function openStored({ name, digest }) {
  const known = opened.get(digest);
  if (known) return known;
  const opening = contentOf(digest).then((content) => {
    if (content === undefined) throw new Error(`This browser doesn’t have ${name}.`);
    return open(content, name);
  });
  opened.set(digest, opening);
  opening.catch(() => opened.get(digest) === opening && opened.delete(digest));
  return opening;
}

/** Return a page of pdf.js. @param {PdfFile} file @param {number} number */
async function pageOf(file, number) {
  const pdf = await openStored(file);
  if (number > pdf.numPages) throw new Error(`${file.name} has no page ${number}.`);
  return pdf.getPage(number).catch(() => Promise.reject(damaged(file, number)));
}

/** @param {PdfFile} file @param {number} number */
const damaged = ({ name }, number) => new Error(`Page ${number} of ${name} is damaged.`);

/** Draw a page as large as fits a box. @param {PdfFile} file @param {number} number @param {number} widthPx @param {number} heightPx */
export async function drawPage(file, number, widthPx, heightPx) {
  const page = await pageOf(file, number);
  try {
    const { width, height } = page.getViewport({ scale: 1 });
    const viewport = page.getViewport({ scale: Math.min(widthPx / width, heightPx / height) });
    const canvas = make("canvas", {
      width: Math.max(1, Math.round(viewport.width)),
      height: Math.max(1, Math.round(viewport.height)),
    });
    await page.render({ canvas, viewport }).promise;
    return canvas;
  } catch {
    throw damaged(file, number);
  } finally {
    page.cleanup(); // Otherwise every page's decoded pictures would stay in memory.
  }
}

/** Return the descriptions that a tagged PDF gives its pictures. @param {any} node @returns {string[]} */
const descriptionsIn = (node) =>
  node?.role === "Figure" && node.alt ? [node.alt] : (node?.children ?? []).flatMap(descriptionsIn);

/** Return a page's words for a screen reader, and their language. @param {PdfFile} file @param {number} number */
export async function readPage(file, number) {
  const page = await pageOf(file, number);
  const [{ items, lang }, tree] = await Promise.all([
    page.getTextContent().catch(() => ({ items: [] })),
    page.getStructTree().catch(() => null),
  ]);
  const words = items.map((/** @type {any} */ { str, hasEOL }) => str + (hasEOL ? "\n" : "")).join("");
  const text = [words, ...descriptionsIn(tree)].join("\n").trim();
  return text ? { text, language: String(lang ?? "") } : { text: "This page has no text.", language: "" };
}

/** Return a page as a picture whose alternative text is its words. @param {PdfFile} file @param {number} number @param {number} sizePx its longer side */
export async function imageOf(file, number, sizePx) {
  const [canvas, { text, language }] = await Promise.all([
    drawPage(file, number, sizePx, sizePx),
    readPage(file, number),
  ]);
  const { width, height } = canvas;
  // A canvas for each of a hundred pages would take hundreds of megabytes.
  const src = canvas.toDataURL("image/jpeg", 0.9);
  return make("img", { src, width, height, alt: text, ...(language && { lang: language }) });
}

/** Return an error's sentence. @param {unknown} problem */
export const sentenceOf = (problem) => /** @type {Error} */ (problem).message;
