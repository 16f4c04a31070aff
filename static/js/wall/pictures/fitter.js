/** Fits a stage in large print to its box, by choosing the fullest form that has room. The overview fits anywhere. */
import { make, setText } from "../../core/dom.js";
import { cueAt, lastIndex, ofShard } from "../../core/state.js";
import { logsOf } from "../../diagram/diagram.js";
import { denseHeight } from "../../diagram/shards/dense.js";
import { overviewHeight } from "../../diagram/shards/overview.js";
import { Stage } from "../../diagram/stage.js";
import { promiseLines, ROWS_MAX } from "../../diagram/emphasis/sentence-marks.js";
import { shownOf } from "../../diagram/shown.js";
import { actorName, reportWords } from "../../diagram/skin/actors.js";
import { chartOf } from "./charts.js";
import { sizeOf } from "./print.js";
import { COLUMNS } from "../../diagram/layout/row-sizes.js";
import { canShowData, castOfShards } from "../../diagram/shards/arrangement.js";
import { leastHeight } from "../../diagram/layout/layout.js";

/** @import { Look } from "../../diagram/look.js" */
/** @typedef {{ logs: Look["logs"], hasTightRows?: boolean, lacksClients?: boolean, part: import("../../diagram/layout/layout.js").Part }} Form */

/** The heights that gauges and lines of text need. */
const HEIGHTS = {
  ring: 260,
  outage: 44,
  chart: 180,
  line: 20,
  lane: 42,
  figure: 90,
  entry: 22,
};
/** The entries in a stack of the least height. */
const LOWEST_STACK = 2;
/** From this width, a chart stands beside the diagram. */
const BESIDE_FROM = 600;
/** Up to these sizes, the cluster and its rows fit beside a slide's words. */
const NARROW_ENTRIES_MAX = 5;
const NARROW_ROWS_MAX = 3;
const NARROW_WIDTH = 444;
/** An overview that needs more height than this has dense rows rather than the words beside it. */
const OVERVIEW_HEIGHT_MAX = 420;
/** Up to this many shards get the room to show their data. */
const SHARDS_WITH_DATA_MAX = 4;
/** The whole picture with its lowest rows, and what a form has unless it says otherwise. @type {Form} */
const TIGHT = { logs: "rows", part: "all", hasTightRows: true };
const ROOMY = { hasTightRows: false, lacksClients: false };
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

/** Return the look of a lesson's slides. @param {boolean} isPlain */
export const plainLook = (isPlain) => ({ isPlain, isGradual: isPlain, hidesIdleClients: true });

export class Fitter {
  #actors = make("p.picture-line");
  #promises = make("p.picture-line");
  /** @type {ClusterState | null} */
  #drawn = null;
  /** The form that's shown, and the smaller ones after it. Without any, the overview is shown. @type {Form[]} */
  #forms = [];
  /** True if they were chosen for several shards. */
  #isForShards = false;
  /** The shard to show by itself; null for all. @type {number | null} */
  shard = null;

  /** @param {HTMLElement} parent @param {Partial<Look>} look @param {import("../../diagram/stage.js").Listener} listener @param {SlideLag[]} [lag] for a chart of it */
  constructor(parent, { targets = [], ...look }, listener, lag) {
    const host = make("div.diagram", { role: "group", "aria-label": "Diagram of the cluster" });
    this.root = parent.appendChild(make("div.stage", host, this.#actors, this.#promises));
    const chart = targets.find((target) => target.startsWith("chart:"))?.slice("chart:".length) ?? "";
    this.chart = chartOf(chart, lag);
    if (this.chart) this.root.append(this.chart.root);
    if (chart) this.root.dataset.charts = chart;
    const own = {
      chart,
      isLargePrint: true,
      targets: look.isFilm ? [] : targets,
      ...(this.chart && { gauge: "" }),
    };
    this.stage = new Stage(host, { ...look, ...own }, listener);
    /** The look that was asked for. The stage gets one that fits. */
    this.look = { ...this.stage.look, ...look };
  }

  /** True if a chart or a table shares the room. */
  get #hasChart() {
    return this.chart !== null || ["load", "status", "costs"].includes(this.look.gauge);
  }

  /** @param {ClusterState} state */
  #logsOf(state) {
    return logsOf(this.#partOf(state), this.look);
  }

  /** Return whether the rows are too large to stand beside a slide's words, under their cluster. @param {ClusterState} state */
  #hasWideRows(state) {
    const [{ nodes, given }, { entries = COLUMNS }, logs] = [state, this.look, this.#logsOf(state)];
    if (given) return logs !== "none";
    return logs === "rows" && (entries > NARROW_ENTRIES_MAX || Object.keys(nodes).length > NARROW_ROWS_MAX);
  }

  /** Return the forms that could be shown, the fullest first. @param {ClusterState} state @returns {Form[]} */
  #formsOf(state) {
    const { nodes } = state;
    const { isFilm, marks, hasRowDetails, lacksClients } = this.look;
    const logs = this.#logsOf(state);
    /** @type {Form[]} */
    const bare = [
      { logs: "none", part: "all" },
      { logs: "none", part: "nodes" },
    ];
    if (logs === "work")
      return [
        { logs, part: "all" },
        { logs, part: "all", lacksClients: true },
      ];
    if (logs === "none" || this.#hasChart) return [{ logs, part: "all" }, ...bare];
    // Given logs are the subject, and their rows show the votes too.
    if (state.given) return [{ logs, part: "all", lacksClients }, { logs, part: "rows" }, ...bare];
    /** @type {Form[]} */
    const whole = [{ logs, part: "all" }];
    // Up to five logs keep their layout from slide to slide, and in a "what if".
    if (logs === "rows" && hasManyLogs(state)) whole.push({ logs: "columns", part: "all" });
    else if (logs === "rows") whole.push(TIGHT);
    // Rows and stacks show the clients' answers too.
    if (logs === "rows") bare.unshift({ ...TIGHT, lacksClients: true });
    else return [...whole, { logs, part: "all", lacksClients: true }, ...bare];
    const hasEntries = Object.values(nodes).some(({ replicas: [own] }) => own && lastIndex(own) > 0);
    // Rows alone would hide the messages of a film. A sentence's result keeps its film's form.
    if (state.computed) return [...whole, ...bare]; // Rows alone would also hide the nodes' results.
    if (isFilm || marks || !hasEntries || (hasRowDetails && hasManyLogs(state))) return [...whole, ...bare];
    return [
      ...whole.toSpliced(this.#hasWideRows(state) && !hasRowDetails ? 1 : 2, 0, {
        logs: "rows",
        part: "rows",
      }),
      ...bare,
    ];
  }

  /** @param {ClusterState[]} states @param {number} width @param {Form} form */
  #heightOf(states, width, form) {
    const heights = states.map((state) => {
      const line = lacksActors(form) && shownOf(state, this.look).others.length > 0 ? HEIGHTS.line : 0;
      return this.#leastSize(state, width, form).height + line;
    });
    return Math.max(...heights);
  }

  /** @param {ClusterState} state @param {number} width @param {Form} form */
  #leastSize(state, width, form) {
    return this.stage.leastSize(this.#partOf(state), width, { ...ROOMY, ...form });
  }

  /** Return the one shard that the diagram shows. @param {ClusterState} state */
  #partOf(state) {
    return ofShard(state, this.shard ?? 0);
  }

  /** Return whether a form shows a state without shrinking. It writes the line about actors, which takes its room first. @param {ClusterState} state @param {Form} form */
  #fits(state, form) {
    this.#drawActors(state, form);
    const { width, height } = sizeOf(this.stage.host);
    const least = this.#leastSize(state, width, form);
    return width === 0 || (least.height <= height && least.width <= width); // Without a width, it's hidden.
  }

  /** Return the forms that the evidence needs. @param {ClusterState[]} states @returns {Form[]} */
  #formsFor([last]) {
    const logs = this.#logsOf(last);
    if (last.given && logs !== "none" && !this.#hasChart) return [{ logs, part: "rows" }];
    if (logs === "work") return [{ logs, part: "all" }];
    // These need the wall's width more than they need the clients.
    const isWide = this.stage.leastSize(this.#partOf(last), 0, { part: "nodes" }).width > NARROW_WIDTH;
    if (this.#hasChart || isWide) return [{ logs: "none", part: "nodes" }];
    if (this.look.hasRowDetails && logs === "rows" && !hasManyLogs(last)) return [TIGHT];
    if (this.look.hasRowDetails) return [{ logs: "columns", part: "all" }];
    if (!this.#hasWideRows(last)) return [{ logs, part: "all" }];
    return [
      { logs, part: "rows" },
      { logs: "none", part: "nodes" },
    ];
  }

  /** Return the least height that shows the evidence, or the fullest form. @param {ClusterState[]} states the last one first @param {number} width */
  heightFor(states, width, isWhole = false) {
    const { gauge, marks } = this.look;
    if (this.stage.look.isSpaceTime) {
      const [{ nodes, clients }] = states;
      const lanes = Object.keys(nodes).length + Object.values(clients).filter(({ last }) => last).length;
      return HEIGHTS.figure + HEIGHTS.lane * Math.min(lanes, isWhole ? 7 : 5);
    }
    if (gauge === "ring") return HEIGHTS.ring;
    const forms = isWhole ? this.#formsOf(states[0]).slice(0, 1) : this.#formsFor(states);
    const own = states.some(isSharded)
      ? states.map((state) => {
          if (canShowData(state) && state.shards.length <= SHARDS_WITH_DATA_MAX)
            return leastHeight(width, castOfShards(state, this.look)) + (isWhole ? 60 : 0);
          const usual = overviewHeight(state, isWhole);
          return usual > OVERVIEW_HEIGHT_MAX && !isWhole ? denseHeight(state) : usual;
        })
      : forms.map((form) => this.#heightOf(states, width, form));
    const isChartBelow = this.#hasChart && isWhole && width < BESIDE_FROM;
    const below = isChartBelow ? HEIGHTS.chart : gauge === "outage" ? HEIGHTS.outage : 0;
    const promises = marks?.includes("promises") ? 2 * HEIGHTS.line : 0;
    const entries = forms[0].logs === "columns" ? this.#moreEntries(states[0]) * HEIGHTS.entry : 0;
    return Math.max(...own, this.#hasChart ? HEIGHTS.chart : 0) + below + promises + entries;
  }

  /**
   * Return how many of the entries that a step asks for would be left out of the lowest stacks.
   * @param {ClusterState} state
   */
  #moreEntries({ nodes }) {
    const lengths = Object.values(nodes).map(({ replicas: [own] }) => (own ? lastIndex(own) : 0));
    return Math.max(0, Math.min(this.look.entries ?? 0, Math.max(...lengths)) - LOWEST_STACK);
  }

  /** Choose the form that fits all these states. @param {ClusterState[]} states the last one first */
  layOut(states) {
    const { root, stage } = this;
    const [last] = states;
    root.classList.toggle("beside", this.#hasChart && root.clientWidth >= BESIDE_FROM);
    root.classList.toggle("without-logs", this.#logsOf(last) === "none");
    // A table takes its room first.
    this.#drawPromises(last);
    if (stage.look.gauge === "status") stage.drawGauge({ state: ofShard(last, 0), timeUs: 0 });
    this.#isForShards = states.some(isSharded);
    this.#forms = this.shard === null && this.#isForShards ? [] : this.#formsOf(this.#partOf(last));
    this.#choose(states);
  }

  /** Show the first of the remaining forms that fits. @param {ClusterState[]} states the last one first */
  #choose(states) {
    const { stage } = this;
    const first = this.#forms.findIndex((form) => states.every((state) => this.#fits(state, form)));
    this.#forms = first < 0 ? [] : this.#forms.slice(first);
    const form = this.#forms.at(0);
    this.#drawActors(states[0], form);
    stage.set({ ...ROOMY, ...form, isOverview: form === undefined });
    const size = sizeOf(stage.host);
    const hasClients = states.every((state) => form || overviewHeight(state, true) <= size.height);
    if (form === undefined) stage.set({ part: hasClients ? "all" : "nodes" });
    stage.measure(); // A rounded size would move the nodes for one frame.
    this.#drawn = null;
  }

  /** @param {ClusterState} state all shards @param {number} timeUs @param {Pick<import("../../diagram/stage.js").View, "selected" | "hold" | "isMoving">} [view] */
  draw(state, timeUs, view = {}, hasCaption = false) {
    // A cluster keeps its usual picture until it's split.
    if (isSharded(state) !== this.#isForShards) this.layOut([state]);
    // In the middle of a run, more clients may need more room.
    if (state !== this.#drawn && this.#forms.length > 0 && !this.#fits(state, this.#forms[0]))
      this.#choose([state]);
    const shown = this.stage.look.isOverview ? withRow(state) : this.#partOf(state);
    const hasRoom = !isSharded(state) && this.look.gauge === ""; // A gauge has the place above the lanes.
    const cue = hasCaption && hasRoom && !view.hold ? cueAt(state.moment, timeUs) : null;
    this.stage.draw({ ...view, state: shown, timeUs, cue });
    this.chart?.draw(state, timeUs);
    if (state === this.#drawn) return;
    this.#drawn = state;
    this.#drawPromises(state);
  }

  /** Draw a space-time figure, which fits itself to any box. @param {import("../../diagram/stage.js").View} view */
  drawSpaceTime(view) {
    this.#drawActors(view.state, undefined);
    this.stage.draw({ ...view, state: ofShard(view.state, view.history?.shard ?? this.shard ?? 0) });
    this.chart?.draw(view.state, view.timeUs);
  }

  /** Say what the actors know, if their boxes are left out. @param {ClusterState} state @param {Form | undefined} form */
  #drawActors(state, form) {
    const isLeftOut = form !== undefined && lacksActors(form);
    const lines = shownOf(state, this.look).others.map(
      (actor) => `${actorName(state, actor)} · ${reportWords(state, actor)}`,
    );
    setText(this.#actors, isLeftOut ? lines.join("   ") : "");
  }

  /** @param {ClusterState} state */
  #drawPromises(state) {
    if (!this.look.marks?.includes("promises")) return;
    this.#promises.replaceChildren(
      ...promiseLines(state).map(({ tone, words }) => make("span", { "data-tone": tone }, words)),
    );
  }
}

/** @param {Form} form */
const lacksActors = ({ part, lacksClients }) => part !== "all" || lacksClients === true;

/** @param {ClusterState} state */
const hasManyLogs = ({ nodes }) => Object.keys(nodes).length > ROWS_MAX;

/** @param {ClusterState} state */
const isSharded = ({ shards }) => (shards?.length ?? 0) > 1;

/** @param {ClusterState} state */
const withRow = (state) => (state.shards?.length ? state : { ...state, shards: [ONLY_SHARD] });
