/** Controls for heavy traffic: its rates and keys, what the nodes can take, and where reads go. */
import { block, byId, make, makeButton, setText } from "../../core/dom.js";
import { EXACT, number, outsideData, ownWords } from "../../core/phrases.js";
import { KINDS, perSecond, withRate } from "../../core/traffic.js";
import { fill, READ_ROUTES } from "./fields.js";
import { LOAD_KEY, manyKeys } from "./load-level.js";

/** @typedef {"write" | "read"} Kind */
/** @typedef {{ root: HTMLElement, draw(state: ClusterState): void }} Control */
/** @typedef {(lines: (state: ClusterState) => string[]) => Promise<void>} Send */

const RATES = [0, 1, 2, 5, 10, 30, 50, 80, 100, 120, 150, 200, 300, 500, 1000, 2000, 3000, 5000];
const CAPACITIES = [0, 10, 20, 40, 50, 100, 500, 1500];
/** The ways to choose keys, as a `load` command says them. */
const KEYS = [
  [` on ${LOAD_KEY}`, `only ${LOAD_KEY}`],
  ["", "all equally"],
  [" hot x 90%", "90% to x"],
  [" zipf", "a few popular"],
];
const KEY_WORDS = /(?<=\/s)( on \S+)?( hot \S+ \S+)?( zipf)?/;
const ROUTE_WORDS = / from (\S+)/;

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
  /** @param {string} words @param {string} name @param {number[]} values */
  const limit = (words, name, values, unit = "") =>
    makeList(
      words,
      `set ${name} ${limitWord(values[1], unit)}`,
      values.map((value) => [limitWord(value, unit), value ? `${number(value, EXACT)}${unit}` : "no limit"]),
      ({ settings }) => limitWord(settings[name], unit),
      (value) => send(() => [`set ${name} ${value}`]),
    );
  const controls = [
    ...KINDS.map((kind) => makeRate(kind, send)),
    makeAdvice(send),
    makeList("keys", "load writes 1/s;load reads 1/s", KEYS, keysOf, (keys) =>
      send((state) => running(state).map(({ line }) => replaced(line, KEY_WORDS, keys))),
    ),
    makeList(
      "reads go to",
      "set reads any",
      Object.entries(READ_ROUTES),
      ({ settings }) => String(settings.reads),
      (route) => send(() => [`set reads ${route}`]),
    ),
    ...[..."12345"].map((client) => makeOwnRoute(client, send)),
    limit("number of keys", "keys", [1, 3, 30, manyKeys(), 1000]),
    limit("capacity of a node", "capacity", CAPACITIES, "/s"),
    limit("room in its queue", "queue", [0, 5, 10, 20, 50, 500]),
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
    root: make(
      "label",
      { className: `setting rate ${kind}s`, "data-commands": `load ${kind}s 1/s` },
      make("span", `${kind}s`),
      slider,
      shown,
    ),
    draw(state) {
      if (isDragged) return;
      const { rate } = trafficOf(state, kind);
      slider.valueAsNumber = RATES.findIndex((each) => each >= rate);
      say(rate);
    },
  };
}

/** @param {string} words @param {string} commands examples of what it sends @param {string[][]} options @param {(state: ClusterState) => string | null} valueOf null if there's nothing to choose @param {(value: string) => unknown} choose @returns {Control} */
function makeList(words, commands, options, valueOf, choose) {
  const select = make("select");
  select.addEventListener("change", () => choose(select.value));
  const root = make("label.setting", { "data-commands": commands }, make("span", words), select);
  return {
    root,
    draw(state) {
      const value = valueOf(state);
      root.hidden = value === null;
      fill(select, options, value ?? options[0][0]);
    },
  };
}

/** Create the choice of one client's own route, shown while it reads in the background. @param {string} client @param {Send} send @returns {Control} */
function makeOwnRoute(client, send) {
  const lineOf = (/** @type {ClusterState} */ { clients }) => clients[client]?.load_commands.read ?? "";
  return makeList(
    `client ${client}’s go to`,
    "load reads 1/s",
    [["", "the same"], ...Object.entries(READ_ROUTES)],
    (state) =>
      state.clients[client]?.load.read ? (ownWords(lineOf(state)).match(ROUTE_WORDS)?.[1] ?? "") : null,
    (route) => send((state) => [replaced(lineOf(state), ROUTE_WORDS, "") + (route && ` from ${route}`)]),
  );
}

/** Warn if writes come faster than followers apply them. Clients don't notice that. @param {ClusterState} state */
function obstacle({ settings, clients }) {
  const writes = Object.values(clients).reduce((sum, { load }) => sum + 1e6 / (load.write ?? Infinity), 0);
  const applied = 1e6 / Number(settings.apply);
  return writes >= applied ? `Followers fall behind: they apply at most ${perSecond(applied)}.` : "";
}

/** @param {Send} send @returns {Control} */
function makeAdvice(send) {
  const says = make("p.hint");
  const lift = makeButton("Apply writes at once", () => send(() => ["set apply 0ms"]));
  const root = make("div.advice", { "data-commands": "set apply 0ms" }, says, lift);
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
  const limited = (/** @type {HTMLElement} */ button, /** @type {string} */ commands) =>
    make("span", { "data-commands": commands }, button);
  return {
    root: make(
      "div.row.wrap",
      limited(burst, "load writes 1/s;load reads 1/s"),
      limited(slow, "set capacity 5/s"),
    ),
    draw(state) {
      const { node, isSlow, capacity } = slowNode(state);
      block(burst, running(state).length === 0 ? "Start some traffic first." : "");
      block(slow, capacity === 0 ? "Give the nodes a capacity first." : "");
      setText(slow, isSlow ? `Speed ${node} up` : `Slow ${node} down`);
    },
  };
}
