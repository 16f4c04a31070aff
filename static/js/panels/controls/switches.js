/**
 * The safety switches, each with the guarantee it protects, and the rules for reads and the log. The list comes from the
 * server's table of settings, the current values from the run.
 */
import { request } from "../../core/connection.js";
import { byId, make, makeButton, setText } from "../../core/dom.js";
import { capital } from "../../core/phrases.js";
import { READ_ROUTES } from "./fields.js";

/** @type {Record<string, { title: string, list?: string, hints: Record<string, [string, string]> }>} */
const RULES = {
  reads: {
    title: "Reads go to (unless you choose a node)",
    hints: {
      leader: [READ_ROUTES.leader, "The leader answers every read, background reads included."],
      any: [READ_ROUTES.any, "Each read goes to a node picked at random."],
      "round-robin": [READ_ROUTES["round-robin"], "Reads are spread evenly over all nodes."],
      "least-busy": [
        READ_ROUTES["least-busy"],
        "Each read goes to the node that owes its client the fewest answers.",
      ],
      "best-of-two": [
        READ_ROUTES["best-of-two"],
        "Each read picks two nodes at random and goes to the one that owes fewer answers.",
      ],
      nearest: [READ_ROUTES.nearest, "Each read goes to the node with the shortest way, if it answers."],
      sticky: [READ_ROUTES.sticky, "Each client reads from one node until that stops answering."],
    },
  },
  "leader-reads": {
    title: "Before the leader answers a read",
    hints: {
      plain: ["nothing: it answers at once", "It answers from its own store, even if another leads by now."],
      "read-index": [
        "a round of heartbeats",
        "It first makes sure, by a round of heartbeats, that it still leads.",
      ],
      lease: ["a lease", "It trusts a recent proof for a while: quick, and as good as the nodes’ clocks."],
      "read-index-everywhere": ["a round, also for followers", "Followers check with the leader first."],
    },
  },
  "log-format": {
    title: "For each write, the log carries",
    list: "log-list",
    hints: {
      rows: ["the changed row", "The leader works a function out, and followers store its result."],
      statements: [
        "the statement",
        "Every node works a function out again. Choose the function uuid() under Write’s arrow, and see.",
      ],
      mixed: ["the statement, if it’s safe", "Unsafe functions such as uuid() travel as rows."],
    },
  },
  session: {
    title: "A client’s reads wait for",
    hints: {
      none: ["nothing", "A read may show less than the client has already written or seen."],
      "read-your-writes": [
        "its own writes",
        "A node answers once it has applied this client’s latest write.",
      ],
      "monotonic-reads": [
        "what it has already read",
        "A node answers once it has applied the newest value this client has read.",
      ],
      both: [
        "both of these",
        "A node answers once it has applied everything this client has written or read.",
      ],
      "bounded-staleness": [
        "a recent state",
        "A node answers once it can vouch that it misses nothing older than the staleness bound (10 s unless set).",
      ],
    },
  },
};

let isShown = false;

/** Fill the panel's three sections, once. @param {Page} page */
export function showSwitches(page) {
  if (isShown) return;
  isShown = true;
  for (const [name, { list = "read-list" }] of Object.entries(RULES)) byId(list).append(makeRule(page, name));
  byId("switch-list").append(make("p.hint", "Loading the switches…"));
  page.store.subscribe(() => draw(page));
  draw(page);
  void fetchSwitches(page);
}

/** @param {Page} page */
async function fetchSwitches(page) {
  const host = byId("switch-list");
  try {
    const response = await request("language.json");
    if (!response.ok) throw new Error(response.statusText);
    const { settings } = await response.json();
    // The playground's search finds the switches that defend no promise.
    const isPlayground = document.body.dataset.page === "play";
    const rows = settings.filter((row) => row.kind === "switch" && (row.defends || !isPlayground));
    host.replaceChildren(...rows.map((row) => makeSwitch(page, row)));
    draw(page);
    // On other pages, starting a scenario would end a lesson or the tour.
    if (isPlayground) void offerDisasters(page, host);
  } catch {
    host.replaceChildren(make("p.hint", "Couldn’t load the switches. Reload the page to try again."));
  }
}

/** Link each switch to the scenario that shows what happens without it. @param {Page} page @param {HTMLElement} host */
async function offerDisasters(page, host) {
  const response = await request("scenarios.json");
  if (!response.ok) return;
  const scenarios = await response.json();
  for (const button of host.querySelectorAll("[role=switch]")) {
    const scenario = scenarios.find(({ off }) => off.includes(button.getAttribute("data-switch") ?? ""));
    if (scenario === undefined) continue;
    const watch = () => void page.restart({ scenario: scenario.id });
    button.parentElement?.append(
      makeButton("Watch a run without it", watch, { className: "disaster", title: scenario.title }),
    );
  }
}

/** Return a switch's label: `Vote check` for `vote-check`. @param {string} name */
const titleOf = (name) => capital(name.replaceAll("-", " "));

/** @param {Page} page @param {SettingRow} row */
function makeSwitch(page, { name, says, defends, protocols, default: plain }) {
  const button = makeButton(
    "",
    () => void page.send(`set ${name} ${button.getAttribute("aria-checked") === "true" ? "off" : "on"}`),
    {
      className: "",
      role: "switch",
      "aria-labelledby": `switch-${name}`,
      "aria-describedby": `defends-${name}`,
      "data-switch": name,
    },
  );
  const about = defends ? `Defends: ${defends}.` : says;
  return make(
    "div",
    {
      className: defends ? "switch" : "switch textbook",
      "data-plain": plain,
      "data-protocols": protocols.join(" "),
    },
    make("b", { id: `switch-${name}` }, titleOf(name)),
    button,
    make("p.hint", { id: `defends-${name}`, title: says }, about),
  );
}

/** @param {Page} page @param {string} name */
function makeRule(page, name) {
  const { title, hints } = RULES[name];
  const select = make(
    "select",
    { id: `rule-${name}`, "aria-describedby": `hint-${name}`, "data-rule": name },
    ...Object.entries(hints).map(([value, [words]]) => new Option(words, value)),
  );
  select.addEventListener(
    "change",
    () => void page.send(`set ${name} ${select.value}`).then(() => draw(page)),
  );
  return make(
    "div.rule",
    make("label", { htmlFor: select.id }, title),
    select,
    make("p.hint", { id: `hint-${name}` }),
  );
}

/** Show the run's current values. @param {Page} page */
function draw(page) {
  const settings = page.store.state?.settings;
  if (!settings) return;
  for (const button of byId("switch-list").querySelectorAll("button")) {
    if (button.dataset.switch === undefined) continue; // It starts a scenario.
    const row = /** @type {HTMLElement} */ (button.parentElement);
    row.hidden = !row.dataset.protocols?.split(" ").includes(String(settings.protocol));
    const isOn = settings[button.dataset.switch] === true;
    if (button.getAttribute("aria-checked") === String(isOn)) continue;
    button.setAttribute("aria-checked", String(isOn));
    // Highlight a switch that is off but normally on: it makes this a modified run.
    row.classList.toggle("off", !isOn && row.dataset.plain === "true");
  }
  for (const select of /** @type {NodeListOf<HTMLSelectElement>} */ (
    document.querySelectorAll("[data-rule]")
  )) {
    const value = String(settings[select.dataset.rule ?? ""]);
    // Reads may also be sent to a single node, by its letter.
    if (![...select.options].some((option) => option.value === value))
      select.append(new Option(value, value));
    if (select.value !== value) select.value = value;
    const hint = byId(`hint-${select.dataset.rule}`);
    const words = RULES[select.dataset.rule ?? ""].hints[value]?.[1] ?? `Every read goes to ${value}.`;
    setText(hint, words);
  }
}
