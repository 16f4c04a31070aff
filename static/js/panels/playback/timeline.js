/**
 * The timeline: the moment shown, the leaders and the notable events. From here, the user can go to any
 * moment of the run and continue from there on a new branch.
 */
import { byId, isDark } from "../../core/dom.js";
import { moveSlider } from "../../core/slider.js";
import { ofShard, replicaOf } from "../../core/state.js";
import { firstAfter } from "../../core/store.js";
import { allBins } from "../../core/traffic.js";
import { seconds, termWords } from "../../core/vocabulary.js";

/** @type {Record<MarkKind, string>} names of the marks */
const NAMES = {
  election: "election",
  leader: "new leader",
  crash: "crash",
  ok: "acknowledgement",
  loss: "lost write",
  stale: "stale read",
  violation: "broken promise",
};
/** The marks that count as notable. Acknowledgements are too frequent. @type {MarkKind[]} */
const NOTABLE = ["election", "crash", "loss", "stale", "violation"];
/** Marks and their colours in painting order: the most important last, on top. @type {[MarkKind, string][]} */
const PAINTED = [
  ["ok", "--ok"],
  ["stale", "--bad"],
  ["election", "--candidate"],
  ["crash", "--ink"],
  ["violation", "--bad"],
  ["loss", "--bad"],
];
/** A phone's timeline only has room for the gravest marks, each a mark's width from the last. */
const NARROW = { width: 120, kinds: ["stale", "crash", "loss"], gap: 10 };
const LEADER_CHANGES = ["leader.started", "leader.stepped_down", "node.killed"];
/** The most periods of leadership to draw. */
const BANDS_MAX = 400;
/** Number of colours that terms cycle through. */
const TERM_COLOURS = 6;
/** How often a live run is shown anew: it only creeps, and moving the slider costs a layout. */
const LIVE_EVERY_MS = 200;
/** From this many requests a second, the past that the server sends is only a moment long. Working it out takes seconds, and *Undo* would wait for that. */
const BUSY_RATE = 300;
const RANGE_US_MIN = 100_000;

export class Timeline {
  /** @type {{ from: number, term: number, leader: string | null }[]} the start of each term's leadership; term 0 means no leader */
  #bands = [];
  #banded = 0;
  /** The data behind the bands: the run, and its first known step. */
  #source = "";
  #isDragged = false;
  #drawn = "";
  /** @type {Record<string, string>} by theme and name */
  #colours = {};
  /** The live run that was last shown, and when. @type {{ run: number, atMs: number } | null} */
  #live = null;
  /** The size of the picture, remembered because asking for it costs a layout. */
  #size = { width: 0, height: 0 };

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    const scrub = /** @type {HTMLInputElement} */ (byId("scrub"));
    scrub.disabled = false;
    scrub.addEventListener("input", () => {
      this.#isDragged = true;
      page.pause();
      page.seek(Number(scrub.value) > Number(scrub.max) - Number(scrub.step) ? null : Number(scrub.value));
    });
    scrub.addEventListener("change", () => {
      this.#isDragged = false;
      this.change();
    });
    scrub.addEventListener("keydown", (event) => {
      const direction = { ArrowRight: 1, ArrowLeft: -1, ArrowUp: 1, ArrowDown: -1 }[event.key];
      if (direction === undefined) return;
      event.preventDefault();
      page.stepBy(direction > 0 ? 1 : -1);
    });
    byId("jump-back").addEventListener("click", () => void page.jump(() => this.#find(-1)));
    byId("jump-on").addEventListener("click", () => void page.jump(() => this.#find(1)));
    byId("live").addEventListener("click", () => page.seek(null));
    byId("branch-here").addEventListener("click", () => void this.#branch());
    byId("skip-idle").addEventListener("click", () => {
      page.store.skipsIdle = !page.store.skipsIdle;
      byId("skip-idle").setAttribute("aria-checked", String(page.store.skipsIdle));
      void page.connection.playback(page.store.skipsIdle ? "skip" : "dwell");
    });
    const branches = /** @type {HTMLSelectElement} */ (byId("branches"));
    branches.addEventListener(
      "change",
      () => void page.connection.enter(Number(branches.value)).then(page.report),
    );
    new ResizeObserver(() => {
      const { clientWidth: width, clientHeight: height } = byId("scrub-picture");
      this.#size = { width, height };
      this.#live = null;
      this.change();
    }).observe(byId("scrub-line"));
    this.change();
  }

  /** Update after every change of the run or of the moment shown. */
  change() {
    const { store } = this.page;
    const { viewUs, shownUs } = store;
    if (store.newest === null) return;
    // Plain pages hide the timeline.
    if (!document.body.hasAttribute("data-plain") && !isTooBusy(store.newest)) void this.page.recall();
    const [isLive, atMs] = [store.isPlaying && viewUs === null, performance.now()];
    if (isLive && this.#live?.run === store.run && atMs - this.#live.atMs < LIVE_EVERY_MS) return;
    this.#live = isLive ? { run: store.run, atMs } : null;
    const scrub = /** @type {HTMLInputElement} */ (byId("scrub"));
    // In an empty range, the thumb would stand on the left, as if this were the start of the run.
    const fromUs = store.takesExcerpts
      ? 0
      : Math.max(0, Math.min(store.earliestUs, store.nowUs - RANGE_US_MIN));
    const now = seconds(store.newest, store.nowUs);
    const moment = {
      min: Math.floor(fromUs / 1000) * 1000,
      max: endUs(store),
      ...(this.#isDragged ? {} : { value: viewUs ?? store.nowUs }),
      ariaValueText: viewUs === null ? `now, ${now}` : `${seconds(store.newest, shownUs)} of ${now}`,
    };
    moveSlider(scrub, moment, this.page.isPlaying && viewUs !== null);
    scrub.toggleAttribute("data-lacks-past", store.lacksPast);
    document.body.classList.toggle("past", viewUs !== null);
    const stage = /** @type {HTMLElement | null} */ (document.querySelector(".stage"));
    document.body.classList.toggle("loading-past", store.lacksView);
    const label = store.lacksView ? "Loading this moment…" : (store.preview?.label ?? "The past");
    if (stage && stage.dataset.past !== label) stage.dataset.past = label;
    // A button that appeared now would move the timeline under the pointer.
    if (!this.#isDragged) byId("live").hidden = byId("branch-here").hidden = viewUs === null;
    this.#listBranches();
    this.#paint(shownUs);
  }

  #listBranches() {
    const { branches, branch } = this.page.store;
    const select = /** @type {HTMLSelectElement} */ (byId("branches"));
    /** @type {HTMLElement} */ (select.parentElement).hidden = branches.length < 2;
    const words = branches.map(
      (each) =>
        `${"· ".repeat(depth(branches, each))}${each.name}${each.parent === null ? "" : ` from ${seconds(this.page.store.newest, each.at_us)}`}`,
    );
    const options = branches.map(({ id }, position) => new Option(words[position], String(id)));
    // A second drag replaces its branch by one with the same words, but another id.
    const isSame = options.every((each, position) => each.isEqualNode(select.item(position)));
    if (!isSame || select.length !== options.length) select.replaceChildren(...options);
    select.value = String(branch);
  }

  async #branch() {
    const { page } = this;
    if (page.store.viewUs === null) return;
    if (page.report(await page.connection.branch(page.store.viewUs)))
      page.say(
        `This is ${page.store.branches.at(-1)?.name ?? "a new branch"}. Everything after this moment stays on the branch you left.`,
      );
  }

  /** Return the time of the nearest mark of the chosen kind, or say that there is none. @param {1 | -1} direction */
  #find(direction) {
    const { page } = this;
    const kind = /** @type {HTMLSelectElement} */ (byId("jump")).value;
    const marks = knownMarks(page.store).filter((mark) =>
      kind === "any" ? NOTABLE.includes(mark.kind) : mark.kind === kind,
    );
    const { shownUs } = page.store;
    const position = direction > 0 ? firstAfter(marks, shownUs) : firstAfter(marks, shownUs - 1) - 1;
    const mark = marks[position];
    const what = kind === "any" ? "nothing notable" : `no ${NAMES[/** @type {MarkKind} */ (kind)]}`;
    if (mark === undefined) page.say(`There is ${what} ${direction > 0 ? "after" : "before"} this moment.`);
    return mark?.at_us;
  }

  // --- the picture ---------------------------------------------------------------------------------

  /** Record which term has a leader, and since when. */
  #foldBands() {
    const { store } = this.page;
    const source = `${store.run} ${store.shard} ${store.steps[0]?.sequence}`;
    if (this.#source !== source || this.#banded > store.steps.length)
      [this.#source, this.#banded, this.#bands] = [source, 0, []];
    for (; this.#banded < store.steps.length; this.#banded++) {
      const { name, at_us } = store.steps[this.#banded];
      if (this.#banded > 0 && !LEADER_CHANGES.includes(name)) continue;
      const whole = store.stateAt(at_us);
      const state = whole && ofShard(whole, store.shard);
      const leader = state && "nodes" in state ? state.leaders[0] : null;
      const term = state === null || leader === null ? 0 : replicaOf(state, leader).term;
      if (this.#bands.at(-1)?.term !== term) this.#bands.push({ from: at_us, term, leader });
    }
    if (this.#bands.length > BANDS_MAX) this.#bands.splice(0, this.#bands.length - BANDS_MAX);
  }

  /** Return a colour of the theme. Reading one restyles the whole page, so each is read once. @param {string} name */
  #colour(name) {
    const read = () => getComputedStyle(document.documentElement).getPropertyValue(name).trim();
    return (this.#colours[`${isDark()} ${name}`] ||= read());
  }

  /** @param {number} shownUs */
  #paint(shownUs) {
    const { store } = this.page;
    const canvas = /** @type {HTMLCanvasElement} */ (byId("scrub-picture"));
    const { width, height } = this.#size;
    const hidesTerms = this.page.stage?.look.unneeded.includes("term") ?? true; // A comparison has several stages.
    const drawn = [
      width,
      height,
      store.sequence,
      store.steps.length,
      store.shard,
      Math.round((shownUs / endUs(store)) * width),
      Math.round(store.nowUs / 1e5),
      isDark(),
      termWords(store.newest, 1),
      hidesTerms,
    ].join();
    if (drawn === this.#drawn || width === 0) return;
    this.#drawn = drawn;
    this.#foldBands();
    const scale = devicePixelRatio;
    canvas.width = width * scale;
    canvas.height = height * scale;
    const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
    context.scale(scale, scale);
    const colour = (/** @type {string} */ name) => this.#colour(name);
    const from = store.earliestUs;
    const span = Math.max(1, endUs(store) - from);
    // Align the picture with the middle of the slider's thumb.
    const x = (/** @type {number} */ us) => 8 + ((us - from) / span) * (width - 16);
    const middle = height / 2;
    const hasManyTerms = this.#bands.filter(({ term }) => term > 0).length > 1;
    this.#bands.forEach(({ from: since, term, leader }, position) => {
      if (term === 0) return;
      const until = this.#bands[position + 1]?.from ?? store.nowUs;
      context.fillStyle = colour(`--t${((term - 1) % TERM_COLOURS) + 1}`);
      context.fillRect(x(since), middle - 2, Math.max(1, x(until) - x(since)), 4);
      // A lone term needs no name, and a newcomer hasn't met the word yet.
      const name = hidesTerms ? `${leader} leads` : termWords(store.newest, term);
      if (hasManyTerms && x(until) - x(since) > 7.4 * name.length) {
        context.font = "10px Inter, system-ui, sans-serif";
        context.fillStyle = colour("--ink-3");
        context.fillText(name, x(since) + 3, height - 2);
      }
    });
    for (const [kind, name] of PAINTED) this.#paintMarks(context, kind, colour(name), x, middle);
    context.fillStyle = colour("--panel");
    context.globalAlpha = 0.6;
    context.fillRect(x(shownUs) + 1, 0, Math.max(0, width - x(shownUs)), height);
  }

  /**
   * Draw a mark. Each kind has its own shape, so that it doesn't depend on colour alone.
   * @param {CanvasRenderingContext2D} context @param {MarkKind} kind @param {string} colour
   * @param {(us: number) => number} x @param {number} middle
   */
  #paintMarks(context, kind, colour, x, middle) {
    context.fillStyle = context.strokeStyle = colour;
    context.lineWidth = 1.8;
    for (const at of placesOf(this.page.store.marks, kind, x, this.#size.width)) {
      context.beginPath();
      if (kind === "ok") context.rect(at - 0.5, middle - 6, 1, 3);
      else if (kind === "election") context.arc(at, middle, 4, 0, 7);
      else if (kind === "crash") {
        context.moveTo(at - 4, middle - 4);
        context.lineTo(at + 4, middle + 4);
        context.moveTo(at + 4, middle - 4);
        context.lineTo(at - 4, middle + 4);
        context.stroke();
      } else {
        context.moveTo(at, middle - 9);
        context.lineTo(at + 5, middle - (kind === "stale" ? 6 : 1));
        context.lineTo(at - 5, middle - (kind === "stale" ? 6 : 1));
      }
      context.fill();
    }
  }
}

/** Return where the marks of one kind stand, as far as they fit. @param {Mark[]} marks @param {MarkKind} kind @param {(us: number) => number} x @param {number} width */
export function placesOf(marks, kind, x, width) {
  const isNarrow = width < NARROW.width;
  if (isNarrow && !NARROW.kinds.includes(kind)) return [];
  /** @type {number[]} */
  const places = [];
  for (const mark of marks) {
    const last = places.at(-1) ?? -Infinity;
    if (mark.kind === kind && x(mark.at_us) - last >= (isNarrow ? NARROW.gap : 2)) places.push(x(mark.at_us));
  }
  return places;
}

/** Return the marks of the known steps, and the chart's crashes and losses outside of them. @param {Page["store"]} store */
function knownMarks({ marks, newest, takesExcerpts, earliestUs, excerptUs }) {
  if (!takesExcerpts || !newest?.costs) return marks;
  const charted = [
    ...newest.costs.faults.flatMap(({ kind, from_us }) =>
      kind === "down" ? { kind: "crash", at_us: from_us } : [],
    ),
    ...allBins(newest.costs).flatMap(({ lost, at_us }) => (lost ? { kind: "loss", at_us } : [])),
  ].filter(({ at_us }) => at_us < earliestUs || at_us > (excerptUs?.[1] ?? Infinity));
  return /** @type {Mark[]} */ ([...marks, ...charted]).sort((a, b) => a.at_us - b.at_us);
}

/** Return whether a run's past is only loaded on demand. @param {ClusterState} state */
const isTooBusy = (state) =>
  Object.values(state.clients ?? {}).some(({ load }) =>
    [load.write, load.read].some((everyUs) => everyUs !== null && everyUs <= 1e6 / BUSY_RATE),
  );

/** Return where the timeline ends. A shared run has some way to go. @param {Page["store"]} store */
const endUs = ({ nowUs, preview }) => Math.max(nowUs, preview?.until_us ?? 0);

/** Return a branch's distance from the original run. @param {Branch[]} branches @param {Branch} branch @returns {number} */
function depth(branches, branch) {
  const parent = branches.find((each) => each.id === branch.parent);
  return parent === undefined ? 0 : 1 + depth(branches, parent);
}
