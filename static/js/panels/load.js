// @ts-check
/** Controls for heavy traffic: its rates and keys, what the nodes can take, and where reads go. */
import { byId, loadStyles, make, makeButton, setText } from "../core/dom.js";
import { outsideData, ownWords } from "../core/phrases.js";
import { KINDS, perSecond, samplesOf } from "../core/traffic.js";
import { fill, LOAD_KEY, READ_ROUTES } from "./controls.js";

/** @typedef {"write" | "read"} Kind */
/** @typedef {{ root: HTMLElement, draw(state: ClusterState): void }} Control */
/** @typedef {(lines: (state: ClusterState) => string[]) => Promise<void>} Send */

const RATES = [0, 1, 2, 5, 10, 30, 50, 80, 100, 150, 200, 300, 500, 1000, 2000, 3000, 5000];
const CAPACITIES = [0, 10, 40, 100, 500, 1500];
/** The ways to choose keys, as a `load` command says them. */
const KEYS = [
  [` on ${LOAD_KEY}`, `only ${LOAD_KEY}`],
  ["", "all equally"],
  [" hot x 90%", "90% to x"],
  [" zipf", "a few popular"],
];
const KEY_WORDS = /(?<=\/s)( on \S+)?( hot \S+ \S+)?( zipf)?/;
const ROUTE_WORDS = / from (\S+)/;
/** The usual times are slow enough to watch one message. They hold heavy traffic back before any capacity does. */
const FAST = ["latency 1ms", "client-latency 1ms", "flush 1ms", "apply 0ms", "outstanding none"];

await loadStyles(new URL("../../css/load.css", import.meta.url));

/** Fill the panel's section. @param {Page} page */
export function showLoad(page) {
  let unanswered = 0;
  const draw = () => {
    const { state } = page.store;
    if (state !== null && unanswered === 0) for (const control of controls) control.draw(state);
  };
  /** A control keeps the visitor's choice until it's answered. @type {Send} */
  const send = async (lines) => {
    if (page.store.state === null) return;
    unanswered++;
    await page.send(...lines(page.store.state));
    unanswered--;
    draw();
  };
  const limit = (
    /** @type {string} */ words,
    /** @type {string} */ name,
    /** @type {number[]} */ values,
    unit = "",
  ) =>
    makeList(
      words,
      values.map((value) => [
        limitWord(value, unit),
        value ? `${value.toLocaleString("en")}${unit}` : "no limit",
      ]),
      ({ settings }) => limitWord(settings[name], unit),
      (value) => send(() => [`set ${name} ${value}`]),
    );
  const controls = [
    ...KINDS.map((kind) => makeRate(kind, send)),
    makeAdvice(send),
    makeList("keys", KEYS, keysOf, (keys) =>
      send((state) => running(state).map(({ line }) => replaced(line, KEY_WORDS, keys))),
    ),
    makeList(
      "reads go to",
      Object.entries(READ_ROUTES),
      ({ settings }) => String(settings.reads),
      (route) => send(() => [`set reads ${route}`]),
    ),
    ...[..."12345"].map((client) => makeOwnRoute(client, send)),
    makeList(
      "find a new leader by",
      [
        ["redirects", "redirects"],
        ["names", "a cached name"],
        ["proxy", "a proxy"],
        ["connections", "connections"],
      ],
      ({ settings }) => String(settings.discovery),
      (way) => send(() => [`set discovery ${way}`]),
    ),
    limit("capacity of a node", "capacity", CAPACITIES, "/s"),
    limit("room in its queue", "queue", [0, 10, 20, 50, 500]),
    limit("open requests per client", "outstanding", [0, 1, 10, 100]),
    makeTrouble(send),
  ];
  byId("load-more").append(...controls.map(({ root }) => root));
  page.store.subscribe(draw);
  draw();
}

/** @param {SettingValue} value @param {string} unit */
const limitWord = (value, unit) => (value ? `${value}${unit}` : "none");

/** Return the traffic that a slider controls: that of the last client that has any of this kind. @param {ClusterState} state @param {Kind} kind */
function trafficOf({ clients }, kind) {
  const names = Object.keys(clients);
  const client = names.findLast((name) => clients[name].load[kind] !== null) ?? names[names.length - 1];
  const { load, load_commands } = clients[client];
  const rate = Number((1e6 / (load[kind] ?? Infinity)).toPrecision(3));
  return { client, rate, line: load_commands[kind] ?? `load ${kind}s 1/s on ${LOAD_KEY} by ${client}` };
}

/** @param {ClusterState} state */
const running = (state) => KINDS.map((kind) => trafficOf(state, kind)).filter(({ rate }) => rate > 0);

/** Return the words that choose the traffic's keys, or null if there's no traffic. @param {ClusterState} state */
function keysOf(state) {
  const line = running(state)[0]?.line;
  return line === undefined ? null : outsideData(line, (own) => own.match(KEY_WORDS)?.[0] ?? "");
}

/** Change the words of a `load` command, but never what's in a key's quotes. @param {string} line @param {RegExp} old @param {string} words */
const replaced = (line, old, words) => outsideData(line, (own) => own.replace(old, words));

/** Return a `load` command with another rate. @param {string} line @param {(rate: number) => number} change */
const withRate = (line, change) => line.replace(/[\d.]+(?=\/s)/, (rate) => String(change(Number(rate))));

/** @param {Kind} kind @param {Send} send @returns {Control} */
function makeRate(kind, send) {
  const slider = make("input", { type: "range", min: 0, max: RATES.length - 1 });
  const shown = make("span", { "aria-hidden": "true" });
  let isDragged = false;
  const say = (/** @type {number} */ rate) => {
    setText(shown, perSecond(rate));
    slider.ariaValueText = `${rate} a second`;
  };
  slider.addEventListener("pointerdown", () => (isDragged = true));
  for (const name of ["pointerup", "pointercancel"]) slider.addEventListener(name, () => (isDragged = false));
  slider.addEventListener("input", () => say(RATES[slider.valueAsNumber]));
  slider.addEventListener("change", () =>
    send((state) => {
      const rate = RATES[slider.valueAsNumber];
      const { client, line } = trafficOf(state, kind);
      return [rate > 0 ? withRate(line, () => rate) : `load stop only ${kind}s by ${client}`];
    }),
  );
  return {
    root: make("label", { className: `setting rate ${kind}s` }, make("span", {}, `${kind}s`), slider, shown),
    draw(state) {
      if (isDragged) return;
      const { rate } = trafficOf(state, kind);
      slider.valueAsNumber = RATES.findIndex((each) => each >= rate);
      say(rate);
    },
  };
}

/** @param {string} words @param {string[][]} options @param {(state: ClusterState) => string | null} valueOf null if there's nothing to choose @param {(value: string) => unknown} choose @returns {Control} */
function makeList(words, options, valueOf, choose) {
  const select = make("select");
  select.addEventListener("change", () => choose(select.value));
  return {
    root: make("label", { className: "setting" }, make("span", {}, words), select),
    draw(state) {
      const value = valueOf(state);
      select.disabled = value === null;
      fill(select, options, value ?? options[0][0]);
    },
  };
}

/** Create the choice of one client's own route, shown while it reads in the background. @param {string} client @param {Send} send @returns {Control} */
function makeOwnRoute(client, send) {
  const lineOf = (/** @type {ClusterState} */ { clients }) => clients[client]?.load_commands.read ?? "";
  const { root, draw } = makeList(
    `client ${client}’s go to`,
    [["", "the same"], ...Object.entries(READ_ROUTES)],
    (state) => ownWords(lineOf(state)).match(ROUTE_WORDS)?.[1] ?? "",
    (route) => send((state) => [replaced(lineOf(state), ROUTE_WORDS, "") + (route && ` from ${route}`)]),
  );
  return {
    root,
    draw(state) {
      root.hidden = !state.clients[client]?.load.read;
      draw(state);
    },
  };
}

/** Say what other than capacity holds the traffic back; empty if nothing does. @param {ClusterState} state */
function obstacle(state) {
  const { settings, clients } = state;
  const [writes, reads] = KINDS.map((kind) =>
    Object.values(clients).reduce((sum, { load }) => sum + 1e6 / (load[kind] ?? Infinity), 0),
  );
  const sample = samplesOf(state).at(-1);
  const started = sample ? sample.write.started + sample.read.started : Infinity;
  if (settings.outstanding && writes + reads > 20 && started < 0.8 * (writes + reads))
    return `Only ${perSecond(started)} are being sent. A client waits once it has ${settings.outstanding} open.`;
  const applied = 1e6 / Number(settings.apply);
  if (writes >= applied) return `Followers fall behind: they apply at most ${perSecond(applied)}.`;
  return "";
}

/** @param {Send} send @returns {Control} */
function makeAdvice(send) {
  const says = make("p", { className: "hint" });
  const lift = makeButton(
    "Use fast machines and clients",
    () => send(() => FAST.map((each) => `set ${each}`)),
    { title: FAST.join(", ") },
  );
  const root = make("div", { className: "advice" }, says, lift);
  return {
    root,
    draw(state) {
      const words = obstacle(state);
      root.hidden = words === "";
      setText(says, words);
    },
  };
}

/** Return the last node, and the capacity that slows it down or restores it. @param {ClusterState} state */
function slowNode({ nodes, settings }) {
  const node = /** @type {string} */ (Object.keys(nodes).at(-1));
  const usual = Number(settings.capacity);
  const isSlow = Number(nodes[node].settings.capacity ?? usual) < usual;
  return { node, isSlow, capacity: isSlow ? usual : Math.ceil(usual / 4) };
}

/** Create the buttons for a burst and for one slow node. @param {Send} send @returns {Control} */
function makeTrouble(send) {
  const burst = makeButton(
    "Burst",
    () => send((state) => running(state).map(({ line }) => `${withRate(line, (rate) => 3 * rate)} for 3s`)),
    { title: "Three times the traffic, for 3 s" },
  );
  const slow = makeButton("", () =>
    send((state) => {
      const { node, capacity } = slowNode(state);
      return [`set capacity ${capacity}/s on ${node}`];
    }),
  );
  return {
    root: make("div", { className: "row wrap" }, burst, slow),
    draw(state) {
      const { node, isSlow, capacity } = slowNode(state);
      burst.disabled = running(state).length === 0;
      slow.disabled = capacity === 0;
      setText(slow, isSlow ? `Speed ${node} up` : `Slow ${node} down`);
    },
  };
}
