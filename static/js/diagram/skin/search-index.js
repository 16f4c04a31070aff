/** The search index: how it compares with the leader, and what a person can do about it. */
import { spelled } from "../../core/phrases.js";
import { replicaOf } from "../../core/state.js";

/** @typedef {{ key: string, value: string | null, differs: boolean }} IndexRow `value` is null if only the leader has the key */

/** The most keys to put into words. */
const TOLD_MAX = 4;

/** Return the keys that the index or the leader has, with those first on which they disagree. @param {ClusterState} state @returns {IndexRow[]} */
export function indexRows(state) {
  const [leader] = state.leaders;
  const own = new Map(Object.entries(state.search_index?.store ?? {}));
  const theirs = new Map(Object.entries(leader === null ? {} : replicaOf(state, leader).store));
  return [...new Set([...own.keys(), ...theirs.keys()])]
    .map((key) => {
      const value = own.get(key) ?? null;
      return { key, value, differs: leader !== null && value !== (theirs.get(key)?.value ?? null) };
    })
    .sort((a, b) => Number(b.differs) - Number(a.differs));
}

/** Say what the index has, and how it gets it: `x=1 unlike A, reads A’s log`. @param {ClusterState} state */
export function indexWords(state) {
  const rows = indexRows(state);
  const told = rows.slice(0, TOLD_MAX).map(({ key, value, differs }) => {
    const words = value === null ? `no ${spelled(key)}` : `${spelled(key)}=${spelled(value)}`;
    return differs ? `${words} unlike ${state.leaders[0]}` : words;
  });
  if (rows.length > TOLD_MAX) told.push(`${rows.length - TOLD_MAX} more`);
  return `${told.join(", ") || "empty"}; ${state.actors.index.status.says}`;
}

/** Return the actions that the index's menu has besides those for its links. @param {ClusterState} state @returns {Action[]} */
export function indexActions(state) {
  const [leader] = state.leaders;
  if (leader === null || !state.search_index) return [];
  const readsLog = state.settings["search-index"] === "log";
  const rebuild = {
    kind: "rebuild",
    label: "Rebuild the index",
    commands: ["rebuild index"],
    about: `starts again from a snapshot of ${leader}${readsLog ? ", with a slot at that point" : ""}`,
  };
  if (!readsLog) return [rebuild];
  const slot =
    "index" in (replicaOf(state, leader).retention?.slots ?? {})
      ? { label: "Drop its slot", commands: ["drop slot index"], about: "stops keeping the log for it" }
      : { kind: "slot", label: "Create a slot", commands: ["create slot index"], about: `on ${leader}` };
  return [slot, rebuild];
}

/** Return the actions that an index needs, because it's stuck, or wrong with nothing on its way. @param {ClusterState} state */
export function indexRepairs(state) {
  if (!state.search_index) return [];
  const isBusy =
    Object.values(state.operations).some(({ outcome }) => outcome === "pending") ||
    Object.values(state.messages).some(({ target, routine }) => target === "index" && !routine);
  const isNeeded = state.search_index.problem || (!isBusy && indexRows(state)[0]?.differs);
  return isNeeded ? indexActions(state).filter(({ kind }) => kind) : [];
}
