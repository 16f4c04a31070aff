// @ts-check
/** The diagram with its gauge, in large print: it shows the fullest form that fits. The overview fits anywhere. */
import { make, setText } from "../../core/dom.js";
import { lastIndex, ofShard } from "../../core/state.js";
import { Diagram } from "../../diagram/diagram.js";
import { COLUMNS } from "../../diagram/layout.js";
import { denseHeight } from "../../diagram/shards/dense.js";
import { Overview, overviewHeight } from "../../diagram/shards/overview.js";
import { wording } from "../../diagram/wording.js";
import { promiseLines } from "../../interview/question/sentence-marks.js";
import { showGauge } from "../../lessons/gauges.js";
import { actorName, reportWords } from "../../systems/skin/actors.js";
import { chartOf } from "./charts.js";
import { sizeOf } from "./print.js";

/** @typedef {import("../../diagram/layout.js").LogStyle} LogStyle */
/** @typedef {{ logs: LogStyle, part: import("../../diagram/layout.js").Part }} Form */

/**
 * @typedef {object} Look
 * @property {LogStyle} logs
 * @property {boolean} [isPlain]
 * @property {boolean} [showsIdleClients] true if the words may name a client before it acts
 * @property {string[]} [topics] what a plain lesson explains
 * @property {string[]} [marks] what a sentence names
 * @property {number} [entries] how many of each log to show as rows
 * @property {string} [gauge]
 * @property {string[]} [targets] what the words are about, such as `node:C` or `chart:behind`
 * @property {SlideLag[]} [lag] for a chart of it
 * @property {Spot | null} [spot] gets a ring
 */

/** The heights that gauges and lines of text need. */
const HEIGHTS = { ring: 260, outage: 44, chart: 180, line: 20 };
/** From this width, a chart stands beside the diagram. */
const BESIDE_FROM = 600;
/** More logs than this are drawn as rows only if a lesson asks for it. */
const ROWS_MAX = 5;
/** Up to these sizes, the cluster and its rows fit beside a slide's words. */
const NARROW_ENTRIES_MAX = 5;
const NARROW_ROWS_MAX = 3;
const NARROW_WIDTH = 444;
/** An overview that needs more height than this has dense rows rather than the words beside it. */
const OVERVIEW_HEIGHT_MAX = 420;
/** Gives a cluster without shards its one row in the overview. @type {ShardState} */
const ONLY_SHARD = {
  rate: 0,
  top_key: null,
  top_rate: 0,
  is_hot: false,
  keys: 0,
  arrived: 0,
  first_key: null,
};

export class Stage {
  #actors = make("p", { className: "picture-line" });
  #promises = make("p", { className: "picture-line" });
  /** @type {Overview | null} */
  #overview = null;
  /** @type {ClusterState | null} */
  #drawn = null;
  /** The form that's shown, and the smaller ones after it. Without any, the overview is shown. @type {Form[]} */
  #forms = [];
  /** The shard to show by itself; null for all. @type {number | null} */
  shard = null;

  /**
   * @param {HTMLElement} parent
   * @param {Look & import("./picture.js").Showing & { choose?(target: Target): void }} look without `choose`, nothing can be pressed
   */
  constructor(parent, look) {
    this.look = look;
    this.host = make("div", { className: "diagram", role: "group", "aria-label": "Diagram of the cluster" });
    this.root = make("div", { className: "stage" }, this.host, this.#actors, this.#promises);
    this.diagram = new Diagram(this.host, { redraw: look.redraw, choose: (target) => look.choose?.(target) });
    const chart = look.targets?.find((target) => target.startsWith("chart:"))?.slice("chart:".length);
    this.chart = chart === undefined ? null : chartOf(chart, look.lag);
    if (this.chart) this.root.append(this.chart.root);
    else showGauge(this.diagram, look.gauge ?? "");
    const flags = { plain: look.isPlain, film: look.isPlaying, asked: look.isAsked, inert: !look.choose };
    for (const [name, isSet] of Object.entries(flags))
      this.root.toggleAttribute(`data-${name}`, Boolean(isSet));
    this.root.dataset.topics = look.topics?.join(" ") ?? "";
    if (look.marks) this.root.dataset.marks = look.marks.join(" ");
    if (chart) this.root.dataset.charts = chart;
    parent.append(this.root);
  }

  load() {
    return this.diagram.loadParts();
  }

  /** True if a chart or a table shares the room. */
  get #hasChart() {
    return this.chart !== null || this.look.gauge === "load" || this.look.gauge === "status";
  }

  /** Labels are the page's, and other pictures may have changed them. */
  #speakOf() {
    wording.isPlain = this.look.isPlain ?? false;
    wording.hidesIdleClients = !this.look.showsIdleClients;
  }

  /** Return whether the rows are too large to stand beside a slide's words, under their cluster. @param {ClusterState} state */
  #hasWideRows({ nodes }) {
    const { logs, entries = COLUMNS } = this.look;
    return logs === "rows" && (entries > NARROW_ENTRIES_MAX || Object.keys(nodes).length > NARROW_ROWS_MAX);
  }

  /** Return the forms that could be shown, the fullest first. @param {ClusterState} state @returns {Form[]} */
  #formsOf(state) {
    const { nodes } = state;
    const { logs, isPlaying, marks } = this.look;
    /** @type {Form[]} */
    const bare = [
      { logs: "none", part: "all" },
      { logs: "none", part: "nodes" },
    ];
    if (logs === "none" || this.#hasChart) return [{ logs, part: "all" }, ...bare];
    /** @type {Form[]} */
    const whole = [
      { logs, part: "all" },
      { logs: "columns", part: "all" },
    ];
    const hasEntries = Object.values(nodes).some(({ replicas: [own] }) => own && lastIndex(own) > 0);
    // Rows alone would hide the messages of a film. A sentence's result keeps its film's form.
    if (isPlaying || marks || !hasEntries || (logs !== "rows" && Object.keys(nodes).length > ROWS_MAX))
      return [...whole, ...bare];
    return [...whole.toSpliced(this.#hasWideRows(state) ? 1 : 2, 0, { logs: "rows", part: "rows" }), ...bare];
  }

  /** @param {ClusterState[]} states @param {number} width @param {Form} form */
  #heightOf(states, width, form) {
    const heights = states.map((state) => {
      this.#speakOf();
      const line = form.part !== "all" && state.others.length > 0 ? HEIGHTS.line : 0;
      return this.diagram.leastHeight(this.#partOf(state), width, form) + line;
    });
    return Math.max(...heights);
  }

  /** Return the one shard that the diagram shows. @param {ClusterState} state */
  #partOf(state) {
    return ofShard(state, this.shard ?? 0);
  }

  /** Return whether a form shows a state without shrinking. It writes the line about actors, which takes its room first. @param {ClusterState} state @param {Form} form */
  #fits(state, form) {
    this.#speakOf();
    this.#drawActors(state, form);
    const [{ width, height }, part] = [sizeOf(this.host), this.#partOf(state)];
    const { diagram } = this;
    if (width === 0) return true; // It's hidden.
    return diagram.leastHeight(part, width, form) <= height && diagram.leastWidth(part, form.part) <= width;
  }

  /** Return the forms that the evidence needs. @param {ClusterState[]} states @returns {Form[]} */
  #formsFor([last]) {
    const { logs } = this.look;
    // These need the wall's width more than they need the clients.
    this.#speakOf();
    const isWide = this.diagram.leastWidth(this.#partOf(last), "nodes") > NARROW_WIDTH;
    if (this.#hasChart || isWide) return [{ logs: "none", part: "nodes" }];
    if (!this.#hasWideRows(last)) return [{ logs, part: "all" }];
    return [
      { logs, part: "rows" },
      { logs: "none", part: "nodes" },
    ];
  }

  /** Return the least height that shows the evidence. @param {ClusterState[]} states the last one first @param {number} width */
  heightFor(states, width) {
    const { gauge, marks } = this.look;
    if (gauge === "ring") return HEIGHTS.ring;
    const forms = this.#formsFor(states);
    const own = states.some(isSharded)
      ? states.map((state) => {
          const usual = overviewHeight(state, false);
          return usual > OVERVIEW_HEIGHT_MAX ? denseHeight(state) : usual;
        })
      : forms.map((form) => this.#heightOf(states, width, form));
    const below = gauge === "outage" ? HEIGHTS.outage : 0;
    const promises = marks?.includes("promises") ? 2 * HEIGHTS.line : 0;
    return Math.max(...own, this.#hasChart ? HEIGHTS.chart : 0) + below + promises;
  }

  /** Choose the form that fits all these states. @param {ClusterState[]} states the last one first */
  async layOut(states) {
    const { root, diagram, look } = this;
    const [last] = states;
    this.#speakOf();
    root.classList.toggle("beside", this.#hasChart && root.clientWidth >= BESIDE_FROM);
    // A table takes its room first.
    this.#drawPromises(last);
    if (look.gauge === "status" && !this.chart)
      diagram.drawGauge?.(ofShard(last, 0), /** @type {never} */ (null), 0);
    this.#forms = this.shard === null && states.some(isSharded) ? [] : this.#formsOf(this.#partOf(last));
    diagram.emphasise(look.spot ?? null);
    await this.#choose(states);
  }

  /** Show the first of the remaining forms that fits. Only rows have to be waited for. @param {ClusterState[]} states the last one first */
  #choose(states) {
    const { root, host, diagram } = this;
    const first = this.#forms.findIndex((form) => states.every((state) => this.#fits(state, form)));
    this.#forms = first < 0 ? [] : this.#forms.slice(first);
    const form = this.#forms.at(0);
    this.#speakOf();
    this.#drawActors(states[0], form);
    root.toggleAttribute("data-overview", form === undefined);
    this.#overview?.root.remove();
    this.#overview = form ? null : new Overview(host);
    const size = sizeOf(host);
    const hasClients = form || states.every((state) => overviewHeight(state, true) <= size.height);
    host.style.setProperty("--excerpt", hasClients ? "" : "1");
    diagram.showOverview(this.#overview);
    diagram.part = form?.part ?? "all";
    diagram.resize(size);
    this.#drawn = null;
    return form && diagram.showLogs(form.logs, this.look.entries);
  }

  /** @param {ClusterState} state all shards @param {number} timeUs @param {string | null} [selected] a node */
  draw(state, timeUs, selected = null) {
    // In the middle of a run, more candidates or clients may need more room.
    if (state !== this.#drawn && this.#forms.length > 0 && !this.#fits(state, this.#forms[0]))
      void this.#choose([state]);
    this.#speakOf();
    if (this.#overview === null) this.diagram.draw(this.#partOf(state), selected, timeUs);
    else this.diagram.drawOverview(withRow(state));
    this.chart?.draw(state, timeUs);
    if (state === this.#drawn) return;
    this.#drawn = state;
    this.#drawPromises(state);
    for (const grip of this.host.querySelectorAll("[data-kind]")) {
      const name = `${grip.getAttribute("data-kind")}:${grip.getAttribute("data-id")}`;
      grip.toggleAttribute("data-focus", !this.look.isPlaying && Boolean(this.look.targets?.includes(name)));
    }
    if (this.look.choose) return;
    for (const each of this.host.querySelectorAll('[tabindex="0"]')) each.setAttribute("tabindex", "-1");
  }

  /** Say what the actors know, if their boxes are left out. @param {ClusterState} state @param {Form | undefined} form */
  #drawActors(state, form) {
    const isLeftOut = form !== undefined && form.part !== "all";
    const lines = state.others.map((actor) => `${actorName(state, actor)} · ${reportWords(state, actor)}`);
    setText(this.#actors, isLeftOut ? lines.join("   ") : "");
  }

  /** @param {ClusterState} state */
  #drawPromises(state) {
    if (!this.look.marks?.includes("promises")) return;
    this.#promises.replaceChildren(
      ...promiseLines(state).map(({ tone, words }) => make("span", { "data-tone": tone }, words)),
    );
  }

  close() {
    this.diagram.close();
  }
}

/** @param {ClusterState} state */
const isSharded = ({ shards }) => (shards?.length ?? 0) > 1;

/** @param {ClusterState} state */
const withRow = (state) => (state.shards?.length ? state : { ...state, shards: [ONLY_SHARD] });
