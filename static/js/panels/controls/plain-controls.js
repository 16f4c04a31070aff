/** The lists at the top of *More settings*. Where a real system has a parameter for one, it takes its place. */
import { setText } from "../../core/dom.js";
import { capital, duration, EXACT, number } from "../../core/phrases.js";
import { programOf } from "../../core/state.js";
import { wordsOf } from "../../core/vocabulary.js";
import { fill, numberOptions } from "./fields.js";

/** @typedef {{ options: string[][], value: string, note?: string, choose(value: string): unknown }} Choice */
/** @typedef {{ set(...commands: string[]): unknown, restart?(changes: Record<string, SettingValue>): unknown }} Actions */

const LATENCIES_US = [20_000, 100_000, 300_000, 600_000, 1_500_000];
/** For a run in real time: within a data centre, between zones, across a continent, between two, and worse. */
const REAL_LATENCIES_US = [300, 1000, 30_000, 100_000, 1_000_000];
/** The shortest election timeouts. The longest is twice that. */
const TIMEOUTS_US = [2e6, 3e6, 10e6];
const DISCOVERIES = {
  connections: "asking live nodes",
  redirects: "asking any node",
  names: "a cached name",
  proxy: "a proxy",
};
const RESTARTS = "starts a new cluster";

/** @param {ClusterState} state @param {Preset} preset @param {Actions} actions */
export function drawPlainControls(state, preset, actions) {
  const { nodes, leader, log } = wordsOf(state);
  const titles = {
    nodes: `${capital(nodes)} to start with`,
    latency: "Network delay",
    "failover-timeout": "Failover timeout",
    discovery: `Clients find the ${leader} by`,
    "keep-log": `${capital(log)} kept`,
  };
  const general = generalChoices(state, actions);
  for (const [name, title] of Object.entries(titles)) {
    const row = document.getElementById(`plain-${name}`);
    const select = row?.querySelector("select");
    if (!row || !select) continue;
    const parameter = preset.parameters.find(({ plain_control }) => plain_control === name);
    const choice = parameter ? parameterChoice(state, parameter, actions) : general[name];
    row.hidden = !choice || preset.hidden_controls.includes(name);
    if (!choice) continue;
    const [words, note] = row.querySelectorAll("span > *");
    setText(words, title);
    setText(note, choice.note ?? "");
    fill(select, choice.options, choice.value);
    select.onchange = () => choice.choose(select.value);
  }
}

/** Return the choices that the simulator's own settings give a run. @param {ClusterState} state @param {Actions} actions @returns {Record<string, Choice | false>} */
function generalChoices(state, { set, restart }) {
  const { settings } = state;
  /** @param {string} name @param {number[]} usual @param {(value: number) => string} words @param {(value: number) => unknown} choose @returns {Choice} */
  const amounts = (name, usual, words, choose) => ({
    options: numberOptions(usual, Number(settings[name]), words),
    value: String(settings[name]),
    choose: (value) => choose(Number(value)),
  });
  const [shortestUs, longestUs] = ["min", "max"].map((end) => Number(settings[`election-timeout-${end}`]));
  const exactly = (/** @type {number} */ us) => duration(us, EXACT);
  const hasLog = !programOf(state);
  return {
    nodes: hasLog && {
      ...amounts("nodes", [2, 3, 4, 5, 7, 9], String, (nodes) => restart?.({ nodes })),
      note: RESTARTS,
    },
    latency: amounts("latency", state.pace ? REAL_LATENCIES_US : LATENCIES_US, exactly, (us) =>
      set(`set latency ${us / 1000}ms`),
    ),
    "failover-timeout":
      settings.failover === "automatic" &&
      settings.elections === "automatic" &&
      amounts(
        "election-timeout-min",
        TIMEOUTS_US,
        (us) => `${exactly(us)} to ${exactly(us === shortestUs ? longestUs : 2 * us)}`,
        (us) => {
          const ends = [`min ${us / 1000}ms`, `max ${(2 * us) / 1000}ms`];
          // The shortest may never exceed the longest, not even between two commands.
          set(...(us > longestUs ? ends.reverse() : ends).map((end) => `set election-timeout-${end}`));
        },
      ),
    discovery: hasLog && {
      options: Object.entries(DISCOVERIES),
      value: String(settings.discovery),
      choose: (way) => set(`set discovery ${way}`),
    },
    "keep-log":
      hasLog &&
      amounts(
        "keep-log",
        [10, 100, 10_000],
        (count) => `${number(count, EXACT)} writes`,
        (count) => set(`set keep-log ${count}`),
      ),
  };
}

/** Return a parameter's choice, unless its tool is off, or it would end a lesson. @param {ClusterState} state @param {PresetParameter} parameter @param {Actions} actions @returns {Choice | false} */
function parameterChoice({ run }, { name, offers, unit, needs, is_fixed }, { set, restart }) {
  const values = run.configuration?.all.values ?? {};
  if (values[needs] === "off" || (is_fixed && !restart)) return false;
  const value = values[name] ?? "";
  return {
    options: Object.entries({ [value]: `${value} ${unit}`, ...offers }),
    value,
    note: is_fixed ? `${name}; ${RESTARTS}` : name,
    choose: (chosen) => (is_fixed ? restart?.({ [name]: chosen }) : set(`set ${name} ${chosen}`)),
  };
}
