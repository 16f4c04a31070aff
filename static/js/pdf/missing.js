/** A bar at the top of the page that asks for the PDFs which a lecture needs and this browser lacks. */
import { announce } from "../core/announcer.js";
import { byId, make, makeButton, setText } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import { checkPdf, chooseFile, sentenceOf } from "./reader.js";
import { onPdfChange, storePdf, storedPdfs } from "./stored.js";

/** @import { CheckedPdf } from "./reader.js" */
/** @typedef {(wanted: PdfFile, other: CheckedPdf) => Promise<unknown>} UseOtherPdf */

const bar = make("section.pdf-missing.no-print", { "aria-label": "Missing PDF", hidden: true });
/** @type {PdfFile[]} */
let needed = [];
/** The digests that the lecturer has put off, until the next reload. @type {Set<string>} */
const putOff = new Set();
/** The digest that the bar asks for. */
let asked = "";
/** @type {UseOtherPdf} */
let useOther = ({ digest }, { about, content }) => storePdf({ ...about, digest }, content);

/**
 * Ask for each of these files that's missing, one at a time.
 * @param {PdfFile[]} files @param {UseOtherPdf} [use] replaces what *Use it anyway* does: keep it in the wanted file's place
 */
export function askForMissing(files, use = useOther) {
  useOther = use;
  if (JSON.stringify(files) === JSON.stringify(needed)) return;
  needed = files;
  void update();
}

async function update() {
  const known = new Set([...putOff, ...(await storedPdfs()).map(({ digest }) => digest)]);
  const wanted = needed.find(({ digest }) => !known.has(digest));
  if ((wanted?.digest ?? "") === asked) return;
  asked = wanted?.digest ?? "";
  bar.hidden = !wanted;
  bar.replaceChildren(...(wanted ? partsFor(wanted) : []));
  if (!bar.isConnected) byId("banner").after(bar);
  if (wanted) announce(bar.firstChild?.textContent ?? "");
}

/** @param {PdfFile} wanted */
function partsFor(wanted) {
  const says = make(
    "p",
    `This lecture shows ${wanted.name}, which isn’t in this browser. It won’t be uploaded.`,
  );
  const say = (/** @type {string} */ text) => (setText(says, text), announce(text));
  const anyway = make("button.button", { type: "button", hidden: true }, "Use it anyway");
  const choose = async () => {
    const file = await chooseFile();
    anyway.hidden = true;
    say(`Opening ${file.name}…`);
    const found = await checkPdf(file);
    const { name, digest, pages } = found.about;
    if (needed.some((each) => each.digest === digest)) await storePdf(found.about, found.content);
    if (digest === wanted.digest) return announce(`${name} is ready.`);
    if (needed.some((each) => each.digest === digest))
      return say(`${name} is ready. Now choose ${wanted.name}.`);
    const other =
      name === wanted.name ? `This ${name} is a different file from` : `${name} isn’t ${wanted.name},`;
    say(`${other} the one that the lecture was made with. It has ${counted(pages, "page")}.`);
    anyway.hidden = false;
    anyway.onclick = () => useOther(wanted, found);
  };
  return [
    says,
    makeButton("Choose the file", () => choose().catch((problem) => say(sentenceOf(problem))), {
      className: "button primary",
    }),
    anyway,
    makeButton("Not now", () => (putOff.add(wanted.digest), update())),
  ];
}

onPdfChange(update);
