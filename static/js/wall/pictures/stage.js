// @ts-check
/** The diagram with its gauge, in large print: it shows the fullest form that fits, and leaves out the rest. */
import { make, setText } from "../../core/dom.js";
import { lastIndex, ofShard, speakOf } from "../../core/store.js";
import { Diagram } from "../../diagram/diagram.js";
import { COLUMNS } from "../../diagram/layout.js";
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

export class Stage {
  #actors = make("p", { className: "picture-line" });
  #promises = make("p", { className: "picture-line" });
  /** @type {Overview | null} */
  #overview = null;
  /** @type {ClusterState | null} */
  #drawn = null;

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

  /** Words and labels are the page's, and other pictures may have changed them. @param {ClusterState} state */
  #speakOf(state) {
    speakOf(state);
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
      this.#speakOf(state);
      const line = form.part !== "all" && state.others.length > 0 ? HEIGHTS.line : 0;
      return this.diagram.leastHeight(ofShard(state, 0), width, form) + line;
    });
    return Math.max(...heights);
  }

  /** Return the forms that the evidence needs. @param {ClusterState[]} states @returns {Form[]} */
  #formsFor([last]) {
    const { logs } = this.look;
    // These need the wall's width more than they need the clients.
    if (this.#hasChart) return [{ logs: "none", part: "nodes" }];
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
      ? states.map((state) => overviewHeight(state, false))
      : forms.map((form) => this.#heightOf(states, width, form));
    const below = gauge === "outage" ? HEIGHTS.outage : 0;
    const promises = marks?.includes("promises") ? 2 * HEIGHTS.line : 0;
    return Math.max(...own, this.#hasChart ? HEIGHTS.chart : 0) + below + promises;
  }

  /** Choose the form that fits all these states. @param {ClusterState[]} states the last one first */
  async layOut(states) {
    const { root, host, diagram, look } = this;
    const [last] = states;
    this.#speakOf(last);
    root.classList.toggle("beside", this.#hasChart && root.clientWidth >= BESIDE_FROM);
    root.toggleAttribute("data-overview", states.some(isSharded));
    // A table takes its room first.
    setText(this.#actors, "");
    this.#drawPromises(last);
    if (look.gauge === "status" && !this.chart)
      diagram.drawGauge?.(ofShard(last, 0), /** @type {never} */ (null), 0);
    const { width, height } = sizeOf(host);
    if (states.some(isSharded)) {
      const hasClients = states.every((state) => overviewHeight(state, true) <= height);
      host.style.setProperty("--excerpt", hasClients ? "" : "1");
      this.#overview?.root.remove();
      this.#overview = new Overview(host);
    } else {
      const forms = this.#formsOf(last);
      const form =
        forms.find((each) => this.#heightOf(states, width, each) <= height) ?? forms[forms.length - 1];
      diagram.part = form.part;
      await diagram.showLogs(form.logs, look.entries);
    }
    diagram.showOverview(states.some(isSharded) ? this.#overview : null);
    diagram.emphasise(look.spot ?? null);
    this.#speakOf(last);
    this.#drawActors(last);
    diagram.resize(sizeOf(host));
  }

  /** @param {ClusterState} state all shards @param {number} timeUs @param {string | null} [selected] a node */
  draw(state, timeUs, selected = null) {
    this.#speakOf(state);
    if (this.root.hasAttribute("data-overview")) this.diagram.drawOverview(state);
    else this.diagram.draw(ofShard(state, 0), selected, timeUs);
    this.chart?.draw(state, timeUs);
    if (state === this.#drawn) return;
    this.#drawn = state;
    this.#drawActors(state);
    this.#drawPromises(state);
    for (const grip of this.host.querySelectorAll("[data-kind]")) {
      const name = `${grip.getAttribute("data-kind")}:${grip.getAttribute("data-id")}`;
      grip.toggleAttribute("data-focus", !this.look.isPlaying && Boolean(this.look.targets?.includes(name)));
    }
    if (this.look.choose) return;
    for (const each of this.host.querySelectorAll('[tabindex="0"]')) each.setAttribute("tabindex", "-1");
  }

  /** Say what the actors know, if their boxes are left out. @param {ClusterState} state */
  #drawActors(state) {
    const isLeftOut = this.diagram.part !== "all" && !this.root.hasAttribute("data-overview");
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
