/** The menu of scenarios, and the progress of the one that's playing. */
import { request } from "../../core/connection.js";
import { byId, make, setText } from "../../core/dom.js";
import { openMenu } from "../menus/menus.js";

/** An item of the menu, and the heading that it stands under. @typedef {Action & { topic: string }} Listed */

/** Return whether a scenario demonstrates something, and so checks its outcome several times. A plain cluster checks at most that it's ready. @param {Scenario} scenario */
const isDemo = ({ expects }) => expects > 1;

/** Offer all scenarios. The card's `items` that aren't in view come first. @param {Page} page @param {HTMLElement[]} items @param {HTMLElement} button */
export async function chooseScenario(page, items, button) {
  const scenarios = await listScenarios(page, button).catch(() => null);
  if (scenarios === null) return page.say("Couldn’t load the scenarios. Try again.", "bad");
  const tries = items.map((item) => {
    const [label, ...about] = [...item.querySelectorAll(":not([hidden])")].map(
      (line) => line.textContent ?? "",
    );
    return { label, about: about.join(" "), run: () => item.click() };
  });
  if (items.every(({ hidden }) => hidden))
    return showGroups(page, [...tries.map((each) => ({ ...each, topic: "Try this" })), ...scenarios], button);
  const all = { label: "All scenarios…", run: () => showGroups(page, scenarios, button) };
  page.menu("Try this", [...tries, all], button);
}

/** Show a menu with its items under their headings. @param {Page} page @param {Listed[]} listed @param {HTMLElement} button */
function showGroups(page, listed, button) {
  const group = (/** @type {HTMLElement[]} */ items) => {
    const columns = make("div.scenario-groups");
    items[0].before(columns);
    for (const topic of new Set(listed.map(({ topic }) => topic))) {
      const own = items.filter((_, place) => listed[place].topic === topic);
      const heading = make("b", { "aria-hidden": "true" }, topic);
      columns.append(make("div", { role: "group", "aria-label": topic }, heading, ...own));
    }
  };
  openMenu(page, "Start a scenario", listed, button, button, group);
}

/** Return the scenarios as a menu: the present system's own, or else the textbook's. @param {Page} page @param {HTMLElement} button @returns {Promise<Listed[]>} */
async function listScenarios(page, button) {
  const { system, words } = page.store.newest?.run ?? {};
  /** @template {string} P @param {P} path */
  const load = async (path) => (await request(path)).json();
  const [scenarios, presets] = await Promise.all([load("scenarios.json"), words ? load("systems.json") : []]);
  // A title is enough to choose by. The card has the description once a scenario plays.
  const start = (
    /** @type {{ id: string, title: string }} */ { id, title },
    /** @type {string} */ topic,
  ) => ({
    label: title,
    topic,
    run: () => void page.restart({ scenario: id }),
  });
  const plain = scenarios.filter(({ off, is_listed }) => is_listed && off.length === 0);
  const textbook = [
    ...plain.flatMap((each) => (each.topic ? start(each, each.topic) : [])),
    ...scenarios.filter(({ off }) => off.length > 0).map((each) => start(each, "One rule switched off")),
    ...plain.filter((each) => !each.topic && isDemo(each)).map((each) => start(each, "More")),
    {
      label: "Just a cluster",
      topic: "More",
      about: "nothing happens by itself",
      more: plain.filter((each) => !each.topic && !isDemo(each)).map((each) => start(each, "")),
    },
  ];
  const preset = presets.find(({ name }) => name === system);
  if (preset === undefined) return textbook;
  return [
    ...preset.recordings.map((each) => start(each, "Recorded on real servers")),
    ...preset.cases.map((each) => start(each, "Simulated")),
    {
      label: "Textbook scenarios…",
      topic: "More",
      about: "switches to the textbook cluster",
      run: () => showGroups(page, textbook, button),
    },
  ];
}

export class Progress {
  root = byId("script");
  /** @type {Script | null} */
  #drawn = null;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  change() {
    const { script } = this.page.store;
    if (script === null || script === this.#drawn) return;
    this.#drawn = script;
    setText(byId("script-title"), script.title);
    setText(byId("script-about"), script.about);
    const result = scriptResult(script);
    setText(byId("script-result"), result.says);
    byId("script-result").dataset.tone = result.tone;
    const lines = byId("script-lines");
    lines.replaceChildren(
      ...script.lines.map(({ text, done }, position) => {
        const isBroken = script.broken.includes(position);
        return make(
          "li",
          { className: isBroken ? "done broken" : done ? "done" : "" },
          make("span", isBroken ? "✗" : done ? "✓" : "·"),
          make("code", text),
        );
      }),
    );
    const next = lines.querySelector("li:not(.done)");
    if (next instanceof HTMLElement) lines.scrollTop = next.offsetTop - 60;
  }
}

/** Return a scenario's progress or, at the end, how many of its expectations held. @param {Script} script @returns {{ says: string, tone: string }} */
function scriptResult({ lines, broken }) {
  if (lines.some((line) => !line.done))
    return {
      says: `In progress${broken.length > 0 ? `, ${broken.length} not as expected` : ""}`,
      tone: broken.length > 0 ? "bad" : "info",
    };
  const expected = lines.filter(
    ({ text }, position) => text.startsWith("expect ") || broken.includes(position),
  ).length;
  if (broken.length > 0)
    return { says: `Finished: ${broken.length} of ${expected} expectations failed`, tone: "bad" };
  return { says: expected > 1 ? `Finished: all ${expected} expectations held` : "Finished", tone: "good" };
}
