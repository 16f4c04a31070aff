/** The chips in a client's box: what it wrote, beside what it read. They stay after the nodes have caught up. */
import { fitLabel, fitSize, Keyed, MONO, SANS, set, shape, show, textWidth, write } from "../svg.js";

/** @import { Slot } from "./reading.js" */

const WIDTH = { forValue: 44, least: 70, most: 104 };
/** Between two chips, for the sign that they differ. */
const GAP = 16;
const PADDING = 7;

export class Slots {
  /** @param {Element} box the client's figure, whose origin is its centre */
  constructor(box) {
    const layer = shape("g", {}, box);
    this.unlike = shape("path", { class: "unlike", d: "M-4.5,-2h9M-4.5,2h9M2.5,-6L-2.5,6" }, layer);
    this.figures = new Keyed(() => {
      const root = shape("g", {}, layer);
      const [chip, title] = [
        shape("rect", {}, root),
        shape("text", { class: "title", "font-size": 11 }, root),
      ];
      return { root, chip, title, label: shape("text", { class: "label" }, root) };
    });
  }

  /**
   * Draw the chips from the right, and return the middle of the room that's left for the client's name.
   * Without any, that's null, and the name goes into the first title.
   * @param {Slot[]} slots @param {import("../svg.js").Extent} box @param {number} face the width of its icon @param {string} name
   */
  draw(slots, box, face, name) {
    const room = box.width - face - 2 * PADDING - GAP * (slots.length - 1);
    const besideName = (room - textWidth(name, `600 13px ${SANS}`) - 12) / slots.length;
    const hasName = besideName >= (slots.length > 2 ? WIDTH.forValue : WIDTH.least);
    const width = Math.min(WIDTH.most, hasName ? besideName : room / slots.length);
    const xOf = (/** @type {number} */ place) =>
      box.width / 2 - PADDING - width / 2 - (slots.length - 1 - place) * (width + GAP);
    const [top, height] = [15 - box.height / 2, box.height - 18];
    this.figures.update(slots.keys(), String, ({ root, chip, title, label }, place) => {
      const slot = slots[place];
      const named = hasName || place > 0 ? [] : [...slot.titles.map((each) => `${name}: ${each}`), name];
      // All chips have the same key, so a narrow one can do without it.
      const words =
        textWidth(slot.label, `11px ${MONO}`) > width - 6 && slots.length > 1
          ? slot.label.replace(/^[^="]+=/, "")
          : slot.label;
      const size = fitSize(words, width - 6, height < 20 ? 12 : 14);
      set(root, {
        class: `held-chip ${slot.shape} ${slot.tone}`,
        transform: `translate(${xOf(place).toFixed(1)},0)`,
      });
      set(chip, { x: -width / 2, y: top, width, height, rx: slot.shape === "written" ? 5 : height / 2 });
      write(
        title,
        [...named, ...slot.titles].find((each) => textWidth(each, `600 11px ${SANS}`) <= width + 10) ?? "",
      );
      set(title, { y: top - 3.5 });
      write(label, fitLabel(words, width - 6, `${size}px ${MONO}`));
      set(label, { y: top + height / 2 + size * 0.36, "font-size": size });
    });
    const [before, after] = slots;
    show(
      this.unlike,
      slots.length === 2 &&
        after.shape === "found" &&
        [before.tone, after.tone].includes("bad") &&
        before.label !== after.label,
    );
    set(this.unlike, {
      transform: `translate(${(xOf(0) + (width + GAP) / 2).toFixed(1)},${top + height / 2})`,
    });
    return hasName ? (face - box.width / 2 + xOf(0) - width / 2) / 2 : null;
  }
}
