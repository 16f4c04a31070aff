/** A run's settings beside their defaults: the simulator's own, and a real system's parameters. */
import { programOf } from "../../core/state.js";
import { firstRunOf } from "./restart.js";

/**
 * @typedef {object} SettingNow values are spelled as in a command
 * @property {string} name
 * @property {string} node the one node that has this value, or empty
 * @property {string} value
 * @property {string} usual the default or, for a node, the cluster's value
 * @property {string} says
 * @property {string[]} choices empty if a value is typed
 * @property {boolean} isFixed true if only a new cluster can have another value
 */

/** @param {SettingRow} row @param {SettingValue} value */
function spell({ kind, zero }, value) {
  if (kind === "switch") return value ? "on" : "off";
  if (value === 0 && zero) return zero;
  if (kind === "time")
    return Number(value) % 1e6 === 0 ? `${Number(value) / 1e6}s` : `${Number(value) / 1e3}ms`;
  return kind === "rate" ? `${value}/s` : String(value);
}

/** Return the command that gives a setting a value. @param {SettingNow} setting @param {string} value */
export const setCommand = ({ name, node }, value) =>
  `set ${name} ${/^[\w.,/-]+$/.test(value) ? value : JSON.stringify(value)}${node && ` on ${node}`}`;

/**
 * Return the item of *Try this* that a run began with or follows.
 * @param {ClusterState} state @param {string | null} scenario @param {Record<string, RecipeRow>} recipes
 * @returns {RecipeRow | undefined}
 */
export function recipeOf({ run, recipe, traffic }, scenario, recipes) {
  const told = traffic?.demand?.story ?? recipe?.title;
  const names = Object.keys(recipes).filter((name) => name.endsWith(`-${run.system}`));
  return recipes[names.find((name) => recipes[name].title === told) ?? scenario ?? ""];
}

/** Return whether a setting still has the value that a recipe gave it. @param {SettingNow} setting @param {RecipeRow} recipe @param {ClusterState} state */
export const isFromRecipe = ({ name, node, value }, { settings }, state) =>
  name in settings && [value, (state.nodes[node] ?? state).settings[name]].includes(settings[name]);

/**
 * @param {ClusterState} state @param {Preset} preset @param {SettingRow[]} table
 * @param {string} [scope] the one node whose parameters are wanted @returns {SettingNow[]}
 */
export function settingsOf(state, preset, table, scope = "") {
  /** @type {SettingNow[]} */
  const settings = [];
  /** @param {Omit<SettingNow, "node">} setting @param {(node: string) => string} valueOn */
  const add = (setting, valueOn, only = "") => {
    if (!only) settings.push({ ...setting, node: "" });
    for (const node in state.nodes)
      if (only ? node === only : valueOn(node) !== setting.value)
        settings.push({ ...setting, node, value: valueOn(node), usual: setting.value });
  };
  const { configuration = {} } = state.run;
  for (const { name, kind, initial, says, examples, is_fixed, per_node } of preset.parameters) {
    const valueOn = (/** @type {string} */ node) =>
      (configuration[node] ?? configuration.all)?.values[name] ?? "";
    const choices = kind === "amount" || kind === "size" ? [] : examples;
    const only = per_node && !is_fixed ? scope : "";
    add({ name, value: valueOn("all"), usual: initial, says, choices, isFixed: is_fixed }, valueOn, only);
  }
  for (const row of table) {
    const { name, says, is_fixed } = row;
    if (!(name in preset.defaults) || !row.protocols.includes(String(state.settings.protocol))) continue;
    // A program is a kind of cluster, with defaults of its own.
    if (programOf(state) && ["program", "protocol", "failover"].includes(name)) continue;
    const usual = programOf(state)
      ? (firstRunOf(state).settings[name] ?? row.default)
      : preset.defaults[name];
    const valueOn = (/** @type {string} */ node) =>
      spell(row, state.nodes[node]?.settings[name] ?? state.settings[name] ?? row.default);
    const choices = row.kind === "switch" ? ["on", "off"] : row.choices;
    add({ name, value: valueOn("all"), usual: spell(row, usual), says, choices, isFixed: is_fixed }, valueOn);
  }
  return settings;
}
