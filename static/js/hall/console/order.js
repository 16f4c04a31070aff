/** The running order with its minutes. Each item, and each of its steps, is a button that goes there. */
import { byId, make, setText } from "../../core/dom.js";
import { counted, stopwatch } from "../../core/phrases.js";
import { words } from "../../core/word-marks.js";
import { redraw } from "./redraw.js";

/** Kinds of item whose own name wouldn't be clear. @type {Record<string, string>} */
const KINDS = {
  question: "interview question",
  compare: "comparison",
  link: "run",
  try: "Try this",
  story: "systems",
  join: "join slide",
  end: "last slide",
  pdf: "PDF",
};

/** @param {ConsoleDocument} doc @param {HallAct} act */
export function drawOrder({ order, item, slide, clock }, act) {
  const stepOf = (/** @type {string} */ id) => id.split("/")[0];
  const minutesBefore = (/** @type {number} */ index) =>
    order.slice(0, index).reduce((sum, each) => sum + each.minutes, 0);

  /** @param {{ item: number, slide?: string }} target @param {(Node | string)[]} parts */
  function button(target, ...parts) {
    const isCurrent = target.item === item && stepOf(target.slide ?? slide.id) === stepOf(slide.id);
    const id = `go-${target.item}-${target.slide ?? ""}`;
    return make(
      "button",
      { type: "button", id, ariaCurrent: isCurrent ? "step" : null, onclick: () => act("go", target) },
      ...parts,
    );
  }

  /** @param {ConsoleEntry} entry @param {number} index */
  function row({ title, kind, minutes, steps }, index) {
    const name = KINDS[kind] ?? kind;
    const head = button(
      { item: index },
      make("time", stopwatch(60 * minutesBefore(index))),
      make("span", make("b", ...words(title)), " ", make("small", steps.length > 1 ? "" : name)),
      make("span", `${minutes} min`),
    );
    const buttons = steps.map((step) =>
      make("li", button({ item: index, slide: step.slide }, ...words(step.title))),
    );
    const inside = make(
      "details",
      { open: index === item },
      make("summary", `${name}, ${counted(steps.length, kind === "pdf" ? "page" : "step")}`),
      make("ol", ...buttons),
    );
    return make("li", { className: index < item ? "over" : "" }, head, steps.length > 1 ? inside : "");
  }

  redraw(byId("order"), [order, item, stepOf(slide.id)], () => order.map(row));
  const [planned, total] = [minutesBefore(order.length), Math.round(clock.total_seconds / 60)];
  setText(
    byId("total"),
    total === planned ? counted(total, "minute") : `${planned} of ${counted(total, "minute")}`,
  );
}
