/** Tags a PDF's words and pictures, so that a screen reader gets their order and each picture's alternative text. */

/** Return the digits of a PDF's hexadecimal string, in UTF-16. @param {string} text */
export const hex = (text) =>
  `feff${text.replace(/./gs, (unit) => unit.charCodeAt(0).toString(16).padStart(4, "0"))}`;

/** jsPDF has no tags, so this writes the structure tree of ISO 32000-1, section 14.7, through its hooks. */
export class PdfTags {
  #writer;
  /** Each page's elements, as their own entries in a dictionary. @type {string[][]} */
  #pages = [];

  /** @param {any} file */
  constructor(file) {
    const writer = (this.#writer = file.internal);
    let root = 0;
    writer.events.subscribe("putPage", (/** @type {{ pageNumber: number }} */ { pageNumber }) =>
      writer.write(`/StructParents ${pageNumber - 1}`),
    );
    writer.events.subscribe("postPutResources", () => (root = this.#writeTree()));
    writer.events.subscribe("putCatalog", () =>
      writer.write(`/MarkInfo << /Marked true >> /StructTreeRoot ${root} 0 R`),
    );
  }

  /**
   * Tag what `draw` adds to the current page. With `alt`, it's a picture.
   * @param {{ language: string, alt?: string }} about @param {() => void} draw
   */
  tag({ language, alt }, draw) {
    const elements = (this.#pages[this.#writer.getCurrentPageInfo().pageNumber - 1] ??= []);
    const [type, described] = alt === undefined ? ["P", ""] : ["Figure", `/Alt <${hex(alt)}>`];
    this.#writer.write(`/${type} << /MCID ${elements.length} >> BDC`);
    draw();
    this.#writer.write("EMC");
    elements.push(`/S /${type} /K ${elements.length} /Lang <${hex(language)}> ${described}`);
  }

  /** Return the number of the tree's root object. */
  #writeTree() {
    const writer = this.#writer;
    const [root, whole] = [writer.newObjectDeferred(), writer.newObjectDeferred()];
    const references = this.#pages.map((elements, place) =>
      elements.map((entries) => {
        const [own, page] = [writer.newObject(), writer.getPageInfo(place + 1).objId];
        writer.write(`<< /Type /StructElem /P ${whole} 0 R /Pg ${page} 0 R ${entries} >>\nendobj`);
        return `${own} 0 R`;
      }),
    );
    const parents = references.map((each, place) => `${place} [${each.join(" ")}]`).join(" ");
    writer.newObjectDeferredBegin(whole, true);
    writer.write(
      `<< /Type /StructElem /S /Document /P ${root} 0 R /K [${references.flat().join(" ")}] >>\nendobj`,
    );
    writer.newObjectDeferredBegin(root, true);
    writer.write(`<< /Type /StructTreeRoot /K ${whole} 0 R /ParentTree << /Nums [${parents}] >> >>\nendobj`);
    return root;
  }
}
