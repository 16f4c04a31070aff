// @ts-check
/** The verdicts on the cluster's promises. */
import { byId, make, makeButton, setText } from "../core/dom.js";

/** Verdicts that are always shown. The others appear when broken or on request. */
const MAIN_VERDICTS = ["durable", "linearizable", "one_leader_per_term", "available"];
/** Below this width, in CSS pixels, the row of verdicts may scroll. */
const NARROW = 620;

export class Promises {
  #allVerdicts = false;
  /** The state for which the row of verdicts was last fitted. */
  #fitted = "";
  /** @type {Record<string, Verdict> | null} */
  #verdicts = null;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    new ResizeObserver(() =>
      requestAnimationFrame(() => {
        this.#fitted = "";
        if (this.#verdicts) this.#drawVerdicts(this.#verdicts);
      }),
    ).observe(byId("diagram"));
  }

  change() {
    const { state } = this.page.store;
    if (state && state.verdicts !== this.#verdicts) this.#drawVerdicts(state.verdicts);
  }

  /** @param {Record<string, Verdict>} verdicts */
  #drawVerdicts(verdicts) {
    this.#verdicts = verdicts;
    const host = byId("verdicts");
    const keys = Object.keys(verdicts).sort((a, b) => rank(a) - rank(b));
    // Where people promote, two leaders never share a term, so that verdict would reassure for nothing.
    const { run, settings } = this.page.store.state ?? {};
    const idle = run?.words && settings?.protocol === "primary" ? "one_leader_per_term" : "";
    const shown = keys.filter(
      (key) =>
        this.#allVerdicts || (MAIN_VERDICTS.includes(key) && key !== idle) || verdicts[key].held === false,
    );
    const chips = [...host.querySelectorAll("button[data-verdict]")];
    if (chips.map((chip) => chip.getAttribute("data-verdict")).join() !== shown.join()) {
      host.replaceChildren(...shown.map((key) => this.#makeChip(key)));
      if (shown.length < keys.length || this.#allVerdicts) host.append(this.#makeMore());
    }
    for (const chip of host.querySelectorAll("button[data-verdict]"))
      drawChip(chip, verdicts[chip.getAttribute("data-verdict") ?? ""]);
    this.#fitVerdicts(host, verdicts);
  }

  /**
   * Make the row of verdicts fit. First shorten the chips, then move them behind the last one: intact
   * guarantees before broken ones, and the main ones last.
   * @param {HTMLElement} host @param {Record<string, Verdict>} verdicts
   */
  #fitVerdicts(host, verdicts) {
    // Measuring costs a layout, so do it only if the words on the chips have changed.
    const words = Object.values(verdicts).map(({ held, title, brief }) => [
      title,
      held === false ? brief : held,
    ]);
    const fitted = `${this.#allVerdicts} ${words}`;
    if (fitted === this.#fitted) return;
    this.#fitted = fitted;
    host.classList.remove("short", "terse");
    const chips = [...host.querySelectorAll("[data-verdict]")];
    for (const chip of chips) chip.removeAttribute("data-behind");
    host.classList.toggle("all", this.#allVerdicts);
    this.#nameMore(host, verdicts);
    if (this.#allVerdicts || innerWidth < NARROW) return; // On a phone, the row scrolls.
    const hide = [
      ...["short", "terse"].map((name) => () => host.classList.add(name)),
      ...chips.reverse().map((chip) => () => chip.setAttribute("data-behind", "")),
    ];
    for (const next of hide) {
      if (host.scrollWidth <= host.clientWidth) return;
      next();
      this.#nameMore(host, verdicts);
    }
  }

  /** Write the number of hidden verdicts on the last chip. @param {HTMLElement} host @param {Record<string, Verdict>} verdicts */
  #nameMore(host, verdicts) {
    const more = host.querySelector(".more");
    if (more === null || this.#allVerdicts) return;
    const shown = [...host.querySelectorAll("[data-verdict]")]
      .filter((chip) => chip.checkVisibility())
      .map((chip) => chip.getAttribute("data-verdict"));
    const hidden = Object.keys(verdicts).filter((key) => !shown.includes(key));
    const broken = hidden.filter((key) => verdicts[key].held === false).length;
    setText(more, `+${hidden.length} more${broken > 0 ? " ✗" : ""}`);
    more.setAttribute(
      "aria-label",
      `Show ${hidden.length} more guarantees${broken > 0 ? `, ${broken} of them broken` : ""}`,
    );
  }

  /** @param {string} key */
  #makeChip(key) {
    const chip = makeButton("", () => this.page.judge(key), {
      className: "",
      "data-verdict": key,
      "aria-expanded": "false",
    });
    chip.append(make("b"), " ", make("span"));
    return chip;
  }

  #makeMore() {
    const turn = () => {
      this.#allVerdicts = !this.#allVerdicts;
      byId("verdicts").replaceChildren();
      if (this.#verdicts) this.#drawVerdicts(this.#verdicts);
      /** @type {HTMLElement | null} */ (byId("verdicts").querySelector(".more"))?.focus();
    };
    return makeButton("fewer", turn, {
      className: "more",
      "aria-expanded": this.#allVerdicts,
      "aria-label": "Show fewer guarantees",
    });
  }
}

/** @param {string} key */
function rank(key) {
  const place = MAIN_VERDICTS.indexOf(key);
  return place < 0 ? MAIN_VERDICTS.length : place;
}

/** @param {Element} chip @param {Verdict} verdict */
function drawChip(chip, { held, title, says, brief }) {
  const isMain = MAIN_VERDICTS.includes(chip.getAttribute("data-verdict") ?? "");
  chip.className = `${held === null ? "open" : held ? "held" : "broken"}${isMain ? "" : " extra"}`;
  setText(
    /** @type {Element} */ (chip.firstElementChild),
    `${held === null ? "–" : held ? "✓" : "✗"} ${title}`,
  );
  setText(/** @type {Element} */ (chip.lastElementChild), held === false ? brief : "");
  chip.setAttribute(
    "aria-label",
    `${title}${held === false ? ` ${brief}. ${says}` : ""}: ${held === null ? "not judged yet" : held ? "holds" : "broken"}`,
  );
}
