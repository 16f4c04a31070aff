/** Starts the server's recipes, in the playground and on the wall. */
import { CALM } from "./store.js";
import { skinOf } from "./vocabulary.js";

/** @typedef {{ title: string, place: number, systems: string[], keeps_cluster: boolean, page: string, setups: Record<string, string[]> }} Recipe */

/** The items of *Try this*, by id. @type {Record<string, Recipe>} */
export const RECIPES = JSON.parse(
  globalThis.document?.getElementById("page-recipes")?.dataset.recipes ?? "{}",
);

/**
 * Return the lines that start a recipe in the visitor's own cluster, or null if it needs a new one.
 * That takes three healthy nodes, with room for a fourth.
 * @param {Page["store"]} store
 * @param {string} id
 */
export function setupInPlace({ whole, start }, id) {
  if (!whole || start.scenario !== CALM || !RECIPES[id]?.keeps_cluster) return null;
  const { nodes, clients, links, leaders, settings, next_node, regions, run } = whole;
  const isFit =
    Object.values(nodes).filter(({ state }) => state === "up").length === 3 &&
    next_node === "D" &&
    leaders.length === 1 &&
    leaders[0] !== null &&
    "2" in clients &&
    Object.values(clients).every(({ load }) => !load.write && !load.read) &&
    Object.values(links).every(({ cut, loss_percent }) => !cut && !loss_percent) &&
    !skinOf(whole)?.fetches &&
    (settings.program ?? "none") === "none" &&
    !regions;
  const setup = RECIPES[id].setups[run.system];
  return isFit && setup ? [`try ${id}`, ...setup] : null;
}
