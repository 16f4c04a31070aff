/** Edits the package that PptxGenJS wrote, to do what the library has no option for and to mend its mistakes. */

/** @typedef {Map<string, Uint8Array | Document>} Parts a package's images and XML, by their paths */

const EMU_PER_PX = 6350;
const MIME_TYPE = "application/vnd.openxmlformats-officedocument.presentationml.presentation";

/**
 * @param {any} JSZip @param {Uint8Array} written @param {import("./pages.js").FilePage[]} pages
 * @param {Map<string, DOMRect>[]} boxes those of each slide's placeholders @returns {Promise<Blob>}
 */
export async function finishPackage(JSZip, written, pages, boxes) {
  /** @type {Parts} */
  const parts = new Map();
  for (const file of (await JSZip.loadAsync(written)).file(/./)) {
    if (file.name.startsWith("ppt/media/")) parts.set(file.name, await file.async("uint8array"));
    else parts.set(file.name, new DOMParser().parseFromString(await file.async("string"), "application/xml"));
  }
  for (const place of pages.keys()) {
    placeShapes(xmlOf(parts, `ppt/slides/slide${place + 1}.xml`), boxes[place]);
    splitNotes(xmlOf(parts, `ppt/notesSlides/notesSlide${place + 1}.xml`));
  }
  storeImagesOnce(parts, pages);
  finishMasters(parts);
  for (const path of parts.keys()) if (/^ppt\/slide\w+\/\w+\.xml$/.test(path)) mendShapes(xmlOf(parts, path));
  listOnlyParts(parts);
  const zip = new JSZip();
  for (const [path, part] of parts) {
    const content = part instanceof Document ? new XMLSerializer().serializeToString(part) : part;
    zip.file(path, content, { createFolders: false });
  }
  return zip.generateAsync({ type: "blob", mimeType: MIME_TYPE, compression: "DEFLATE" });
}

/** @param {Parts} parts @param {string} path */
const xmlOf = (parts, path) => /** @type {Document} */ (parts.get(path));

/** @param {Element | null | undefined} element */
const cloneOf = (element) => /** @type {Element} */ (element?.cloneNode(true));

/** Move the placeholders that a slide uses, remove the others, and indent the options. @param {Document} slide @param {Map<string, DOMRect>} boxes */
function placeShapes(slide, boxes) {
  /** @param {Element | null} element @param {Record<string, number>} lengthsPx */
  const setLengths = (element, lengthsPx) => {
    for (const [name, px] of Object.entries(lengthsPx))
      element?.setAttribute(name, String(Math.round(px * EMU_PER_PX)));
  };
  for (const shape of slide.querySelectorAll("sp")) {
    const name = shape.querySelector("cNvPr")?.getAttribute("name") ?? "";
    const box = boxes.get(name);
    if (name === "option") setLengths(shape.querySelector("pPr"), { marL: 52, indent: -52 });
    else if (!box && shape.querySelector("ph:not([type=sldNum])")) shape.remove();
    if (!box) continue;
    // Whatever a run doesn't set comes from the layout, so another theme can change it.
    for (const each of shape.querySelectorAll("rPr [val=tx1]")) each.parentElement?.remove();
    for (const each of name === "title" ? shape.querySelectorAll("rPr") : []) each.removeAttribute("b");
    setLengths(shape.querySelector("off"), { x: box.x, y: box.y });
    setLengths(shape.querySelector("xfrm > ext"), { cx: box.width, cy: box.height });
  }
}

/** Give each line a paragraph. The library writes them all as one run. @param {Document} notes */
function splitNotes(notes) {
  const whole = /** @type {Element} */ (notes.querySelector("txBody > p"));
  for (const line of String(whole.textContent).split("\n")) {
    const paragraph = cloneOf(whole);
    paragraph.querySelector("t")?.replaceChildren(line);
    whole.before(paragraph);
  }
  whole.remove();
}

/** @param {Parts} parts @param {import("./pages.js").FilePage[]} pages */
function storeImagesOnce(parts, pages) {
  /** @type {Map<string, string>} */
  const stored = new Map();
  for (const [place, { images }] of pages.entries()) {
    const relations = xmlOf(parts, `ppt/slides/_rels/slide${place + 1}.xml.rels`);
    relations.querySelectorAll("[Type$='/image']").forEach((relation, position) => {
      const [own, { source }] = [String(relation.getAttribute("Target")), images[position]];
      if (stored.has(source)) parts.delete(own.replace("..", "ppt"));
      else stored.set(source, own);
      relation.setAttribute("Target", stored.get(source) ?? own);
    });
  }
}

/** Give the slide master a title and a body, and the notes master a theme of its own. @param {Parts} parts */
function finishMasters(parts) {
  const master = xmlOf(parts, "ppt/slideMasters/slideMaster1.xml");
  // The first layout is the library's empty one.
  const layout = xmlOf(parts, "ppt/slideLayouts/slideLayout2.xml");
  for (const name of ["title", "text"])
    master.querySelector("spTree")?.append(cloneOf(layout.querySelector(`[name=${name}]`)?.closest("sp")));
  master.querySelector("hf")?.removeAttribute("sldNum"); // This gives new slides a number too.
  master.querySelector("fld > t")?.replaceChildren("‹#›"); // The library writes "null".

  parts.set("ppt/theme/theme2.xml", xmlOf(parts, "ppt/theme/theme1.xml"));
  const relations = xmlOf(parts, "ppt/notesMasters/_rels/notesMaster1.xml.rels");
  relations.querySelector("[Type$='/theme']")?.setAttribute("Target", "../theme/theme2.xml");
  const listed = xmlOf(parts, "[Content_Types].xml").querySelector("[PartName$='theme1.xml']");
  listed?.parentElement?.appendChild(cloneOf(listed)).setAttribute("PartName", "/ppt/theme/theme2.xml");
}

/** @param {Document} root a slide, a layout or the master */
function mendShapes(root) {
  // The library repeats a paragraph's properties before each of its runs, and writes a bullet's size in a form that
  // the schema doesn't allow. Others report its empty outlines as a cause of PowerPoint's repair prompt.
  for (const each of root.querySelectorAll("r ~ pPr, buSzPct, ln:empty")) each.remove();
  // It may also give two shapes the same id.
  root.querySelectorAll("cNvPr").forEach((each, place) => each.setAttribute("id", String(place + 1)));
  // Programs look for the title at index 0, which is the default.
  root.querySelector("ph[type=title]")?.removeAttribute("idx");
  // The library's index, 2³² − 1, marks a placeholder that has none in its layout.
  root.querySelector("ph[type=sldNum]")?.setAttribute("idx", "12");
}

/** The library lists a slide master for each slide, and every kind of image that it knows. @param {Parts} parts */
function listOnlyParts(parts) {
  const types = xmlOf(parts, "[Content_Types].xml");
  const extensions = new Set([...parts.keys()].map((path) => path.split(".").at(-1)));
  for (const each of types.querySelectorAll("Override"))
    if (!parts.has(String(each.getAttribute("PartName")).slice(1))) each.remove();
  for (const each of types.querySelectorAll("Default"))
    if (!extensions.has(String(each.getAttribute("Extension")))) each.remove();
}
