/** Writes pages as a PowerPoint file. Their words go into the placeholders of a few layouts. */
import { printable } from "../panels/sharing/snapshot.js";
import { NUMBER_BOX } from "./hidden-wall.js";
import { loadLibrary } from "./loading.js";
import { finishPackage } from "./powerpoint-package.js";

/** @import { FilePage } from "./pages.js" */
/** @import { PageText, Paragraph } from "./texts.js" */

const [PX_PER_INCH, PX_PER_POINT] = [144, 2];
/** The height of a single-spaced line, as a multiple of its type's. */
const SINGLE_LEADING = 1.2;
const INDENT_EM = 1.3;

/**
 * Each layout's name, the left and width of its words, and the top, height and type of each placeholder. These
 * apply to a new slide, or one that's reset. Ours have their words where the projector has them.
 * The slide master gets the title and the text of the first.
 * @type {Record<string, { name: string, x: number, width: number, slots: Record<string, number[]> }>}
 */
const LAYOUTS = {
  prose: {
    name: "Words",
    x: 136,
    width: 1648,
    slots: { lead: [64, 120, 34], title: [190, 190, 72], text: [400, 590, 44] },
  },
  beside: {
    name: "Picture and words",
    x: 1182,
    width: 702,
    slots: { lead: [24, 110, 28], title: [140, 200, 54], text: [360, 630, 40] },
  },
  above: {
    name: "Wide picture",
    x: 36,
    width: 1848,
    slots: { lead: [16, 40, 28], title: [56, 70, 54], text: [126, 96, 34] },
  },
  title: { name: "Title slide", x: 136, width: 1648, slots: { title: [340, 400, 112] } },
  picture: { name: "Picture", x: 0, width: 0, slots: {} },
};
/** The wall's other layouts, with the one that each is like. @type {Record<string, string>} */
const ALIKE = { table: "above", poster: "prose" };
/** The fill and the line of a marked option. @type {Record<string, string[]>} */
const FRAME_COLOURS = {
  right: ["DFF3EA", "0F8A5F"],
  chosen: ["F4E8F8", "8B3FA8"],
};
const PLAIN = { align: "left", valign: "top", margin: 0, color: "tx1" };
const LINE_COLOUR = "CFCABD";

/** @param {DOMRect} box */
const placeOf = ({ x, y, width, height }) => ({
  x: x / PX_PER_INCH,
  y: y / PX_PER_INCH,
  w: width / PX_PER_INCH,
  h: height / PX_PER_INCH,
});

/** @param {string} title @param {FilePage[]} pages */
export async function writePowerPoint(title, pages) {
  const { PptxGenJS, JSZip } = await loadLibrary("slides/pptxgenjs");
  const deck = new PptxGenJS();
  Object.assign(deck, {
    layout: "LAYOUT_WIDE",
    title: printable(title),
    subject: "",
    author: "",
    company: "",
  });
  deck.theme = { headFontFace: "Arial", bodyFontFace: "Arial" };
  for (const { name, x, width, slots } of Object.values(LAYOUTS)) {
    const objects = Object.entries(slots).map(([slot, [y, height, sizePx]]) => {
      const type = slot === "title" ? "title" : "body";
      const look = {
        fontSize: sizePx / PX_PER_POINT,
        bold: type === "title",
        align: "left",
        valign: "top",
        margin: 0,
      };
      const options = {
        name: slot,
        objectName: slot,
        type,
        ...placeOf(new DOMRect(x, y, width, height)),
        ...look,
      };
      return { placeholder: { options, text: "" } };
    });
    const slideNumber = { ...placeOf(NUMBER_BOX), ...PLAIN, align: "right", fontSize: 12, color: "tx2" };
    deck.defineSlideMaster({ title: name, objects, slideNumber: "text" in slots && slideNumber });
  }
  const boxes = pages.map((page) => addSlide(deck, page));
  return finishPackage(JSZip, await deck.write({ outputType: "uint8array" }), pages, boxes);
}

/** Return the boxes of the placeholders that the new slide uses. @param {any} deck @param {FilePage} page */
function addSlide(deck, { layout, texts, images, notes, link, language, section }) {
  const { name, slots } = LAYOUTS[ALIKE[layout] ?? layout];
  // The library finds a section by its title, so a number keeps two of the same name apart.
  if (section) deck.addSection({ title: `${deck.sections.length + 1}. ${printable(section)}` });
  const slide = deck.addSlide({ masterName: name, sectionTitle: deck.sections.at(-1)?.title });
  /** @type {Map<string, DOMRect>} */
  const boxes = new Map();
  // A picture's white margin would cover the edge of an option, so pictures come before those.
  for (const text of texts.filter(({ role }) => role !== "option")) {
    const slot = ["premise", "kicker"].includes(text.role) ? "lead" : text.role;
    const runs = runsOf(text.paragraphs, language, text.role === "kicker");
    if (text.rows) addTable(slide, text, text.rows, language);
    else if (!(slot in slots) || boxes.has(slot))
      slide.addText(runs, { ...placeOf(text.box), ...PLAIN, isTextBox: true });
    else {
      slide.addText(runs, { placeholder: slot });
      boxes.set(slot, text.box);
    }
  }
  for (const { box, source, alt } of images)
    slide.addImage({ data: source, ...placeOf(box), altText: printable(alt) || "Picture" });
  for (const text of texts.filter(({ role }) => role === "option"))
    slide.addText(runsOf(text.paragraphs, language, text.mark === "other"), frameOf(text));
  if (link) {
    const run = { text: link.text, options: { hyperlink: { url: link.url } } };
    slide.addText([run], {
      ...placeOf(link.box),
      fontSize: 14,
      margin: 0,
      isTextBox: true,
      objectName: "Link",
    });
  }
  slide.addNotes(printable(notes));
  return boxes;
}

/** Return the rounded box around an option. @param {PageText} text */
function frameOf({ role, box, mark = "" }) {
  const [fill, line] = FRAME_COLOURS[mark] ?? ["FFFFFF", LINE_COLOUR];
  const frame = {
    shape: "roundRect",
    rectRadius: 0.14,
    fill: { color: fill },
    line: { color: line, width: 1.5 },
  };
  return { ...placeOf(box), ...PLAIN, ...frame, objectName: role, valign: "middle", margin: [10, 4, 0, 0] };
}

/** @param {Paragraph[]} paragraphs @param {string} lang @param {boolean} [isMuted] */
function runsOf(paragraphs, lang, isMuted) {
  return paragraphs.flatMap(({ runs, isRtl, level, number, gapPx, leading }, place) => {
    const indent = (INDENT_EM * runs[0].sizePx) / PX_PER_POINT;
    const marker = number ? { type: "number", startAt: number, indent } : { indent };
    return runs.map(({ text, sizePx, isBold, isItalic, isCode, colour = "tx1" }, position) => ({
      text,
      options: {
        ...{
          lang,
          fontSize: sizePx / PX_PER_POINT,
          bold: isBold,
          italic: isItalic,
          color: isMuted ? "tx2" : colour,
        },
        ...(isRtl && { rtlMode: true, align: "right" }),
        ...(isCode && { fontFace: "Courier New" }),
        ...(number !== null && { bullet: marker, indentLevel: level - 1 }),
        lineSpacingMultiple: leading / SINGLE_LEADING,
        paraSpaceBefore: place > 0 ? gapPx / PX_PER_POINT : 0,
        breakLine: position === runs.length - 1,
      },
    }));
  });
}

/** @param {any} slide @param {PageText} table @param {NonNullable<PageText["rows"]>} rows @param {string} language */
function addTable(slide, { box }, rows, language) {
  const [none, line] = [{ type: "none" }, { type: "solid", pt: 1, color: LINE_COLOUR }];
  /** @param {import("./texts.js").TableCell} cell */
  const cellOf = ({ paragraphs, align, fill }) => ({
    text: runsOf(paragraphs, language),
    options: { border: [none, none, line, none], margin: [0, 0.05, 0, 0.05], valign: "middle", align, fill },
  });
  slide.addTable(
    rows.map((cells) => cells.map(cellOf)),
    {
      ...placeOf(box),
      colW: rows[0].map((cell) => placeOf(cell.box).w),
      rowH: rows.map(([cell]) => placeOf(cell.box).h),
    },
  );
}
