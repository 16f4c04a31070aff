/**
 * A stage's options, as plain data. The drawing code finds them in `layout.look`, and the style sheets in the
 * attributes of the stage's element.
 */

/** @typedef {typeof DEFAULT_LOOK} Look */

export const DEFAULT_LOOK = {
  /** With `auto`, the run decides: see `logsOf`. @type {import("./layout/layout.js").LogStyle | "auto"} */
  logs: "columns",
  /** Entries shown of each log. A stack may have room for fewer. @type {number | undefined} */
  entries: undefined,
  /** True if each row of logs also says how far its node lags, what its readers see, and its system's positions. */
  hasRowDetails: false,
  /** True if rows of logs may be lower than usual, in a box that has no room for them otherwise. */
  hasTightRows: false,
  /** True where the nodes are the controls: they're large and show their values, and the rows have few empty columns. */
  isCloseUp: false,
  /** The part to fit into the box. With null, it's all, unless the box has `--excerpt`. @type {import("./layout/layout.js").Part | null} */
  part: null,
  /** True while a question is asked about a run that hasn't begun. */
  isAsking: false,
  /** True to leave the clients and other actors outside the box. */
  lacksClients: false,
  /** True to draw all shards as rows, instead of one in full. */
  isOverview: false,
  /** True to draw the order of events instead of the cluster. It needs a view with a history. */
  isSpaceTime: false,
  /** The operation that such a figure is about; null for the last story. @type {number | null} */
  operation: null,
  /** When a lesson or a sentence began to play. Its figure leaves out what came before, unless it needs that. @type {number | null} */
  playedUs: null,
  /** The numbered points of a figure that an answer ends on. @type {Callout[]} */
  callouts: [],
  /** True in a playground: such a figure has handles on its commands, and shows the set-up write. */
  isOwnRun: false,
  /** A name from `gauges/gauges.js`. */
  gauge: "",
  /** The subjects that only a text can ask for, such as `keys` or `firewall`. @type {string[]} */
  shows: [],
  /** The keys whose values stand below each node. @type {string[]} */
  values: [],

  /** True if labels leave out details such as timestamps and the numbers of followers. */
  isPlain: false,
  /** True if the logs show only their writes. */
  isBare: false,
  /** True if keys and values mean nothing to the reader: requests are dots, and a client only says how its last one went. */
  isSketch: false,
  /** False if clients keep their numbers even if they have names: commands need the numbers. */
  hasNames: true,
  /** True if a named client's box also has its number, because a text beside it uses numbers. */
  hasNumbers: false,
  /** True to give times as precisely as a run in real time, because one stands beside it. */
  hasExactTimes: false,
  /** True for a wall or paper: no text is small, and what doesn't fit is left out. */
  isLargePrint: false,
  /** True on a slide: only the box and the number of nodes place the circles, whatever stands above or below them. */
  hasFixedNodes: false,
  /** True if no text depends on the picture, so that a low box can drop details to keep the nodes and their roles readable. */
  dropsDetails: false,
  /** True for one of several small clusters: its circles have no labels, and other actors are left out. */
  isCompact: false,
  /** True to show the state's `earlier` result beside the cluster. Both are then compact. */
  hasEarlier: false,
  /** True if a link with more than the usual delay is called slow, because no text introduces it. */
  namesSlowLinks: false,
  /** True if a region has buttons for its faults. */
  hasButtons: false,
  /** True if the traffic's rates can be changed on the picture. The stage needs a listener that can `turn`. */
  hasDials: false,

  /** Marks to leave out, by their names in `css/diagram/looks.css`. @type {string[]} */
  hides: [],
  /** Marks that haven't mattered yet in a run that somebody plays freely. @type {string[]} */
  unneeded: [],
  /** True if every client but the first is left out until it has something to do. */
  hidesIdleClients: false,
  /** True if a mark appears only once `topics` or `marks` has introduced it. */
  isGradual: false,
  /** The topics that a lesson has introduced so far. @type {string[]} */
  topics: [],
  /** The marks that the sentence on the stage names, if there is one. @type {string[] | null} */
  marks: null,
  /** `delayed` marks a write as lost only once the leader that accepted it has stepped down. @type {"shown" | "delayed" | "hidden"} */
  losses: "shown",
  /** True while a prepared run plays. */
  isFilm: false,
  /** True to hide the marks that would answer an open question. */
  isAsked: false,

  /** A step's subjects, such as `node:C`, `log:B`, `client:1` or `link:A-B`. @type {string[]} */
  targets: [],
  /** True to dim all but the targets. */
  dims: false,
  /** The chart that stands beside the picture, such as `behind`. */
  chart: "",
  /** Gets a ring, and is kept in view. @type {Spot | null} */
  spot: null,
  /** The meaning of the word under the pointer: a role, or an operation's id. @type {string | number | null} */
  pointed: null,
  /** Nodes that get a tick. @type {string[]} */
  holders: [],
  /** The points of a picture to redraw, which then replaces the cluster, and how many are shown. @type {{ callouts: Callout[], shown?: number } | null} */
  whiteboard: null,
  /** True to show only the numbers of those points, each in its usual place, for somebody to recall their words. */
  hidesWords: false,
};

/** The marks that mean nothing until they've been introduced, by topic. */
const DETAILS = ["term", "timer", "commit", "replay", "address", "watermark", "positions"];

/** Return the marks that a look leaves out. Heartbeats are about the timers that they reset. @param {Look} look */
export function hiddenBy({ hides, unneeded, isGradual, topics, shows, marks }) {
  const isKnown = (/** @type {string} */ topic) =>
    topics.includes(topic) || (topic === "timer" && topics.includes("heartbeat"));
  // A new leader's empty entry only matters to a sentence about terms.
  const hasOnlyWrites = shows.includes("writes") || (isGradual && marks && !isKnown("term"));
  const entries = hasOnlyWrites ? ["bookkeeping"] : [];
  return [...hides, ...entries, ...(isGradual ? DETAILS : unneeded).filter((topic) => !isKnown(topic))];
}

/** Return whether a picture leaves out the machinery and the earlier results that its text isn't about. @param {ClusterState} state @param {Look} look */
export const isSpare = ({ run }, { isGradual }) => isGradual && run.is_shipped === true;

/** Return the attributes for the style sheets; null removes one. @param {Look} look */
export const attributesOf = (look) => ({
  "data-flags": Object.entries(look)
    .flatMap(([name, value]) => (value === true ? name : []))
    .join(" "),
  "data-hides": hiddenBy(look).join(" "),
  "data-topics": look.topics.join(" "),
  "data-shows": look.shows.join(" "),
  "data-marks": look.marks?.join(" ") ?? null,
  "data-chart": look.chart || null,
  "data-gauge": look.gauge || null,
  "data-whiteboard": look.whiteboard && "",
  "data-points-at": look.pointed,
});
