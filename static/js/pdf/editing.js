/** PDFs in the editor of running orders: opening one, its small pages, and the place for an item between them. */
import { confirmed } from "../core/choice.js";
import { byId, make, makeButton, setText } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import { askForMissing } from "./missing.js";
import { rangeOf, splitAfter, withFile } from "./ranges.js";
import { checkPdf, chooseFile, imageOf, sentenceOf } from "./reader.js";
import { onPdfChange, removePdf, storePdf, storedPdfs } from "./stored.js";

/** @import { Entry, Fields } from "../teach/draft.js" */
/** @import { CheckedPdf } from "./reader.js" */

/**
 * @typedef {object} OrderEditor
 * @property {() => Entry[]} entries
 * @property {(fields: Fields) => Promise<DescribedItem>} described
 * @property {(entries: Entry[], says: string) => void} change replace the items, keeping the old ones for Undo
 * @property {(added: Entry[], says: string) => void} insert add items after the chosen row or page
 * @property {(index: number) => void} showSlide
 * @property {(text: string) => void} say
 * @property {(digest: string) => string[]} lecturesWith the titles of the drafts that show a file
 */

const THUMBNAIL_PX = 360;
const NOT_KEPT = "This browser can’t store it, so the projector view will ask for it again.";

/** @param {Fields} fields @returns {PdfFile} */
const fileOf = ({ pdf, digest }) => ({ name: pdf, digest });

export class PdfEditing {
  #editor;
  /** The selected page of the item whose fields are shown. The next item goes after it. @type {number | null} */
  #page = null;
  /** The pages that have been drawn, by digest and number. @type {Map<string, Promise<HTMLImageElement>>} */
  #thumbnails = new Map();
  /** Draws that item's pages again. */
  #redraw = () => {};

  /** @param {OrderEditor} editor */
  constructor(editor) {
    this.#editor = editor;
    byId("open-pdf").onclick = () => this.#choose((found) => this.#open(found));
    onPdfChange(() => {
      this.#thumbnails.clear();
      this.#redraw();
      void this.#listStored();
    });
    void this.#listStored();
  }

  /** Follow a change of the draft. */
  update() {
    const entries = this.#editor.entries();
    const files = entries.filter(({ fields }) => fields.pdf).map(({ fields }) => fileOf(fields));
    askForMissing(files, (wanted, other) => this.#replace(wanted, other));
  }

  /** Forget the selected page, because another row has been chosen. */
  leave() {
    this.#redraw = () => {};
    this.#select(null);
  }

  /** Return the chosen entry, cut in two if a page within it is selected. @param {Entry} entry @returns {Entry[]} */
  partsOf(entry) {
    const parts = this.#page ? splitAfter(entry.fields, this.#page) : [];
    return parts.length > 1 ? parts.map((fields) => ({ fields, own: entry.own })) : [entry];
  }

  /** Return a PDF item's fields and pages. @param {Fields} fields @param {() => void} changed */
  pickerFor(fields, changed) {
    const host = make("div");
    this.#redraw = () => host.replaceChildren(this.#pagesOf(fields));
    this.#redraw();
    const [from, to] = rangeOf(fields).map((value) =>
      make("input", { type: "number", min: 1, required: true, inputMode: "numeric", value }),
    );
    from.onchange = to.onchange = async () => {
      const file = (await storedPdfs()).find(({ digest }) => digest === fields.digest);
      from.max = to.max = String(file?.pages ?? 1000);
      to.min = from.value;
      if (!from.reportValidity() || !to.reportValidity()) return;
      fields.pages = `${from.valueAsNumber}-${to.valueAsNumber}`;
      this.#select(null);
      this.#redraw();
      changed();
    };
    const replace = () => this.#choose((found) => this.#replace(fileOf(fields), found));
    const range = [make("label.field", "From page", from), make("label.field", "To page", to)];
    return make("div.picker", host, make("div.pdf-range", ...range, makeButton("Replace the file", replace)));
  }

  /** Return an item's pages as radio buttons. Each is drawn when it comes into view. @param {Fields} fields */
  #pagesOf(fields) {
    const [first, last] = rangeOf(fields);
    const seen = new IntersectionObserver((changes) => {
      for (const { target, isIntersecting } of changes) {
        if (!isIntersecting) continue;
        seen.unobserve(target);
        void this.#drawThumbnail(target, fileOf(fields), first + labels.findIndex((each) => each === target));
      }
    });
    const onward = makeButton("Split after this page", () => this.#editor.insert([], ""));
    const labels = Array.from({ length: last - first + 1 }, (_, index) => {
      const page = first + index;
      const radio = make("input", { type: "radio", name: "pdf-page", checked: this.#page === page });
      radio.onchange = () => (this.#select(page), this.#editor.showSlide(index));
      const label = make("label", make("span", radio, `Page ${page}`), make("span.pdf-thumbnail"));
      seen.observe(label);
      return label;
    });
    return make(
      "fieldset.pdf-pages",
      make("legend", "To add something after a page, select it."),
      make("div", ...labels),
      onward,
    );
  }

  /** @param {Element} label @param {PdfFile} file @param {number} page */
  async #drawThumbnail(label, file, page) {
    const key = `${file.digest} ${page}`;
    const drawing = this.#thumbnails.get(key) ?? imageOf(file, page, THUMBNAIL_PX);
    this.#thumbnails.set(key, drawing);
    label.lastElementChild?.replaceChildren(await drawing.then((image) => image.cloneNode(), sentenceOf));
  }

  /** @param {number | null} page */
  #select(page) {
    this.#page = page;
    byId("add-place").toggleAttribute("data-after-page", page !== null);
    setText(byId("add-place"), page ? `Add after page ${page}:` : "Add:");
  }

  /** @param {Fields[]} items @returns {Promise<Entry[]>} */
  async #entriesOf(items) {
    const entries = [];
    for (const fields of items) {
      const own = await this.#editor.described(fields);
      if (own.problem) throw new Error(own.problem);
      entries.push({ fields, own });
    }
    return entries;
  }

  /** Ask for a file, and use it if we can show it. @param {(found: CheckedPdf) => Promise<void>} use */
  async #choose(use) {
    const file = await chooseFile();
    this.#editor.say(`Opening ${file.name}…`);
    await checkPdf(file)
      .then(use)
      .catch((problem) => this.#editor.say(sentenceOf(problem)));
  }

  /** @param {CheckedPdf} found */
  async #open({ about, content }) {
    const { name, digest, pages } = about;
    const [added] = await this.#entriesOf([{ pdf: name, digest, pages: `1-${pages}` }]);
    const isKept = await storePdf(about, content);
    const says = `Added ${counted(pages, "page")} of ${name}. ${isKept ? "It stays in this browser." : NOT_KEPT}`;
    this.#editor.insert([added], says);
  }

  /** Make every item that shows one file show another, such as a corrected export. @param {PdfFile} old @param {CheckedPdf} found */
  async #replace(old, { about, content }) {
    try {
      const oldPages = (await storedPdfs()).find(({ digest }) => digest === old.digest)?.pages;
      const olds = this.#editor.entries().filter(({ fields }) => fields.digest === old.digest);
      const news = await this.#entriesOf(olds.map(({ fields }) => withFile(fields, about, oldPages)));
      const isKept = await storePdf(about, content);
      const says = `The lecture now shows ${about.name}, which has ${counted(about.pages, "page")}.`;
      this.#editor.change(
        this.#editor.entries().map((each) => news[olds.indexOf(each)] ?? each),
        `${says} Check where your items stand between them.${isKept ? "" : ` ${NOT_KEPT}`}`,
      );
    } catch (problem) {
      this.#editor.say(sentenceOf(problem));
    }
  }

  async #listStored() {
    const files = await storedPdfs();
    const rows = files.map(({ name, digest, pages, bytes }) => {
      const remove = async () => {
        const [user] = this.#editor.lecturesWith(digest);
        if (user)
          return this.#editor.say(
            `${name} stays, because “${user}” shows it. Delete that lecture or its pages first.`,
          );
        const says = "This removes this browser’s copy. The file that you opened stays where it is.";
        if (!(await confirmed(`Remove ${name}?`, says, "Remove"))) return;
        await removePdf(digest);
        this.#editor.say(`Removed ${name} from this browser.`);
        byId("open-pdf").focus();
      };
      const size = `${counted(pages, "page")}, ${Math.max(0.1, bytes / 2 ** 20).toFixed(1)} MiB`;
      return make(
        "li",
        make("p", name, " ", make("span.hint", size)),
        makeButton("Remove", remove, { ariaLabel: `Remove ${name} from this browser` }),
      );
    });
    byId("stored-pdfs").hidden = files.length === 0;
    byId("stored-pdfs").replaceChildren(...rows);
  }
}
