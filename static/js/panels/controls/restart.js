/** Starts a new cluster of the kind that's shown: with the same system, or the same program. */
import { programOf } from "../../core/state.js";
import { CALM } from "../../core/store.js";

/** @typedef {{ scenario: string, settings: Record<string, SettingValue> }} FirstRun */

/** Each program's name on the page, and how its cluster begins. @type {Record<string, { title: string, first: FirstRun } | undefined>} */
const PROGRAMS = {
  "last-write-wins": { title: "Multi-leader", first: { scenario: "two-leaders", settings: {} } },
  // Not its scene, whose text names W, R and the number of nodes.
  quorums: {
    title: "Leaderless",
    first: {
      scenario: CALM,
      settings: { protocol: "primary", failover: "manual", program: "quorums", latency: 100_000 },
    },
  },
};

/** @param {ClusterState | null} state */
export const programTitle = (state) => PROGRAMS[programOf(state)]?.title;

/** Return how a run's kind of cluster begins. @param {ClusterState | null} state @returns {FirstRun} */
export const firstRunOf = (state) =>
  PROGRAMS[programOf(state)]?.first ?? {
    scenario: CALM,
    settings: state?.run.words ? { system: state.run.system } : {},
  };

/** Start again with the settings that this run began with, except for some. @param {Page} page @param {Record<string, SettingValue | undefined>} changes `undefined` drops a setting @param {number} [seed] */
export function restartWith(page, changes, seed) {
  const { newest: state, start } = page.store;
  const first = firstRunOf(state);
  const settings = { ...first.settings, ...start.settings };
  for (const [name, value] of Object.entries(changes)) {
    if (value === undefined) delete settings[name];
    else settings[name] = value;
  }
  if (state && programOf(state) === "quorums") {
    const nodes = Number((settings.nodes ??= state.settings.nodes));
    for (const name of ["write-quorum", "read-quorum"])
      settings[name] = Math.min(nodes, Number(settings[name] ?? state.settings[name]));
  }
  return page.restart({ ...first, settings, seed });
}

/** Start a cluster from given logs, with elections that wait. @param {Page} page @param {string} system @param {{ logs?: SettingValue, terms?: SettingValue }} given */
export function startFromLogs(page, system, { logs = "none", terms = "highest" }) {
  // Without jitter, the votes come together and share one caption.
  const settings = { logs, terms, elections: "by-hand", clients: 1, jitter: 0 };
  const asRaft = { replication: "quorum", discovery: "connections" };
  return page.restart({
    settings: system === "textbook" ? { ...settings, ...asRaft } : { system, ...settings },
  });
}
