/** The menu of systems, each with the evidence that the simulator behaves like it. */
import { address, request } from "../../core/connection.js";
import { make } from "../../core/dom.js";
import { openMenu } from "../menus/menus.js";
import { startFromLogs } from "../controls/restart.js";
import { capital } from "../../core/phrases.js";
import { programOf } from "../../core/state.js";
import { CALM } from "../../core/store.js";

/** @type {Preset[]} */
let presets = [];

/** Return all systems. If they can't be loaded, say so and return none. @param {Pick<Page, "say">} page */
export async function loadPresets(page) {
  try {
    if (presets.length === 0) presets = await (await request("systems.json")).json();
  } catch {
    page.say("Couldn’t load the systems: the server isn’t responding.", "bad");
  }
  return presets;
}

/**
 * Return words with a tick if the system was compared with a real server, and with a page if it wasn't.
 * @param {Preset} preset @param {string} words
 */
export const makeEvidence = ({ compared }, words) =>
  make("span", { className: compared ? "vouched compared" : "vouched" }, words);

/** Return the parameters that switch on a separate tool, such as Patroni. @param {Preset} preset */
export const toolsOf = ({ parameters }) => parameters.filter(({ name, needs }) => needs === name);

/** Return the tools that have an item of their own in the menu, because their system starts without them. @param {Preset} preset */
const extrasOf = (preset) => toolsOf(preset).filter(({ initial }) => initial === "off");

/** Return the settings that switch on the run's tool, if it has one. @param {Page} page */
export async function toolsInUse(page) {
  const { system, configuration } = page.store.newest?.run ?? {};
  const preset = (await loadPresets(page)).find(({ name }) => name === system);
  const tool = preset && extrasOf(preset).find(({ name }) => configuration?.all.values[name] === "on");
  return tool && { [tool.name]: "on" };
}

/** @param {Page} page @param {HTMLElement} button */
export async function chooseSystem(page, button) {
  const { system, configuration } = page.store.state?.run ?? {};
  const rows = (await loadPresets(page)).flatMap((preset) => [
    { ...preset, tool: "" },
    ...extrasOf(preset).map(({ name, says }) => ({
      ...preset,
      title: `${preset.title} with ${capital(name)}`,
      about: says,
      compared: preset.compared?.tools?.[name]
        ? { ...preset.compared, ...preset.compared.tools[name] }
        : null,
      tool: name,
    })),
  ]);
  if (rows.length === 0) return;
  const current = rows.findLastIndex(
    ({ name, tool }) =>
      name === system && !programOf(page.store.state) && configuration?.all.values[tool] !== "off",
  );
  /** @type {Action[]} */
  const actions = rows.map(({ name, title, about, parameters, tool, takes_logs }) => ({
    label: title,
    about,
    async run() {
      const before = page.store.newest;
      if (before?.given && takes_logs) return void (await startFromLogs(page, name, before.settings));
      /** @type {Record<string, SettingValue>} */
      const settings = parameters.length > 0 ? { system: name, ...(tool && { [tool]: "on" }) } : {};
      if ((await page.restart({ scenario: CALM, settings })) && before?.given)
        page.say(`${title} can’t start from given logs, so this is a new cluster. Undo brings yours back.`);
    },
  }));
  if (!globalThis.site?.isCourse)
    actions.push(
      {
        label: "Compare them →",
        about: "Watch the same failure on several systems at once.",
        run: () => void location.assign(address("systems")),
      },
      {
        label: "real" in button.dataset ? "Running on this machine" : "Real PostgreSQL, recorded",
        about: "Real servers, beside their simulated twin.",
        run: () => void location.assign(address(`real#${system}`)),
      },
    );
  const menu = openMenu(page, "Start a new cluster that behaves like", actions, button, button, (items) =>
    rows.forEach((row, position) => {
      const words = row.compared ? `checked on ${row.compared.version}` : "from the docs";
      items[position].ariaCurrent = String(position === current);
      if (row.parameters.length > 0) items[position].append(makeEvidence(row, words));
    }),
  );
  menu.querySelectorAll("button")[current]?.focus();
}
