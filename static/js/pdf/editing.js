/** PDFs in the editor of running orders: opening one, its small pages, and adding items between them. */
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
 * @property {number} entriesMax
 * @property {(fields: Fields) => Promise<DescribedItem>} described
 * @property {(entries: Entry[], says: string) => void} change replace the items, keeping the old ones for Undo
 * @property {(text: string) => void} say
 * @property {(digest: string) => string[]} lecturesWith the titles of the drafts that show a file
 */

const THUMBNAIL_PX = 360;
const NOT_KEPT = "This browser can’t store it, so the projector view will ask for it again.";

/** @param {Fields} fields @returns {PdfFile} */
const fileOf = ({ pdf, digest }) => ({ name: pdf, digest });

export class PdfEditing {
  #editor;
  /** The place of the next item: after an entry or one of its pages. Without one, it's the end. @type {{ entry: Entry, page?: number } | null} */
  #place = null;
  /** The pages that have been drawn, by digest and number. @type {Map<string, Promise<HTMLImageElement>>} */
  #thumbnails = new Map();
  /** Draws each list of pages again if its item has changed, or if it's told to. @type {WeakMap<Entry, (isStale?: boolean) => void>} */
  #redraws = new WeakMap();
  #groups = 0;

  /** @param {OrderEditor} editor */
  constructor(editor) {
    this.#editor = editor;
    byId("open-pdf").onclick = () => this.#choose((found) => this.#open(found));
    byId("add-at-end").onclick = () => {
      this.#setPlace(null);
      this.#focusForm();
    };
    onPdfChange((digest) => {
      this.#thumbnails.clear();
      for (const entry of editor.entries())
        if (entry.fields.digest === digest) this.#redraws.get(entry)?.(true);
      void this.#listStored();
    });
    void this.#listStored();
  }

  /** Follow a change of the draft. */
  update() {
    const entries = this.#editor.entries();
    for (const entry of entries) this.#redraws.get(entry)?.();
    if (this.#place && !entries.includes(this.#place.entry)) this.#place = null;
    const { entry, page } = this.#place ?? {};
    const after = page
      ? `page ${page} of ${entry?.fields.pdf}`
      : `“${entry?.fields.title || entry?.own.title}”`;
    byId("add-place").hidden = !entry;
    setText(byId("add-place-says"), entry ? `It goes after ${after}.` : "");
    const files = entries.filter(({ fields }) => fields.pdf).map(({ fields }) => fileOf(fields));
    askForMissing(files, (wanted, other) => this.#replace(wanted, other));
  }

  /**
   * Add an entry at the chosen place, cutting a PDF in two if need be. Returns false if no place is chosen.
   * @param {Entry} added
   */
  async insert(added) {
    if (!this.#place) return false;
    const { entry, page } = this.#place;
    const split = page ? splitAfter(entry.fields, page) : [];
    const [before, ...after] = split.length > 1 ? await this.#entriesOf(split) : [entry];
    const entries = this.#editor
      .entries()
      .flatMap((each) => (each === entry ? [before, added, ...after] : each));
    if (!entries.includes(added)) return false;
    this.#change(entries, `Added “${added.own.title}” as item ${entries.indexOf(added) + 1}.`);
    this.#setPlace({ entry: added });
    return true;
  }

  /** Put a PDF item's pages and fields into its row. @param {HTMLElement} row @param {Entry} entry @param {() => void} changed */
  fill(row, entry, changed) {
    const { fields } = entry;
    const host = make("div");
    let drawn = "";
    const redraw = (isStale = false) => {
      if (!isStale && drawn === String(fields.pages)) return;
      if (!isStale && this.#place?.entry === entry && this.#place.page) this.#place = null;
      drawn = String(fields.pages);
      host.replaceChildren(this.#pagesOf(entry));
    };
    this.#redraws.set(entry, redraw);
    const [from, to] = rangeOf(fields).map((value) =>
      make("input", { type: "number", min: 1, required: true, inputMode: "numeric", value }),
    );
    from.onchange = to.onchange = async () => {
      const file = (await storedPdfs()).find(({ digest }) => digest === fields.digest);
      from.max = to.max = String(file?.pages ?? 1000);
      to.min = from.value;
      if (!from.reportValidity() || !to.reportValidity()) return;
      fields.pages = `${from.valueAsNumber}-${to.valueAsNumber}`;
      changed();
    };
    const replace = () => this.#choose((found) => this.#replace(fileOf(fields), found));
    row.querySelector("details")?.before(host);
    row
      .querySelector(".picker")
      ?.append(
        make(
          "div.pdf-range",
          make("label.field", "From page", from),
          make("label.field", "To page", to),
          makeButton("Replace the file", replace),
        ),
      );
  }

  /** Return an item's pages as radio buttons. Each is drawn when it comes into view. @param {Entry} entry */
  #pagesOf(entry) {
    const [first, last] = rangeOf(entry.fields);
    const name = `pdf-pages-${++this.#groups}`;
    const seen = new IntersectionObserver((changes) => {
      for (const { target, isIntersecting } of changes) {
        if (!isIntersecting) continue;
        seen.unobserve(target);
        void this.#drawThumbnail(
          target,
          fileOf(entry.fields),
          first + labels.findIndex((each) => each === target),
        );
      }
    });
    const onward = makeButton("Choose what to add", () => this.#focusForm());
    const labels = Array.from({ length: last - first + 1 }, (_, index) => {
      const page = first + index;
      const checked = this.#place?.entry === entry && this.#place.page === page;
      const radio = make("input", { type: "radio", name, checked });
      radio.onchange = () => this.#setPlace({ entry, page }, radio);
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

  /** @param {{ entry: Entry, page?: number } | null} place @param {HTMLInputElement} [radio] the button that chose it */
  #setPlace(place, radio) {
    this.#place = place;
    for (const each of byId("entries").querySelectorAll(".pdf-pages :checked"))
      /** @type {HTMLInputElement} */ (each).checked = each === radio;
    this.update();
  }

  #focusForm() {
    byId("add").querySelector("select")?.focus();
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

  /** @param {Entry[]} entries @param {string} says */
  #change(entries, says) {
    const { entriesMax, change } = this.#editor;
    if (entries.length > entriesMax) throw new Error(`A lecture can have at most ${entriesMax} items.`);
    change(entries, says);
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
    if (await this.insert(added)) this.#editor.say(says);
    else this.#change([...this.#editor.entries(), added], says);
  }

  /** Make every item that shows one file show another, such as a corrected export. @param {PdfFile} old @param {CheckedPdf} found */
  async #replace(old, { about, content }) {
    try {
      const oldPages = (await storedPdfs()).find(({ digest }) => digest === old.digest)?.pages;
      const olds = this.#editor.entries().filter(({ fields }) => fields.digest === old.digest);
      const news = await this.#entriesOf(olds.map(({ fields }) => withFile(fields, about, oldPages)));
      const isKept = await storePdf(about, content);
      const says = `The lecture now shows ${about.name}, which has ${counted(about.pages, "page")}.`;
      this.#change(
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
