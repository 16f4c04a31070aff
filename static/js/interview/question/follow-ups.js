/** Chooses the follow-up that comes after a check, and saves whether the candidate had its answer. */
import { load, update } from "../../learner/progress.js";

/** @import { Screen } from "./walkthrough.js" */

export class FollowUps {
  /** @param {string} question @param {Screen[]} screens all of its screens @param {boolean} asksAll true to ask every open one in turn */
  constructor(question, screens, asksAll) {
    this.question = question;
    this.asksAll = asksAll;
    /** Those of *Go deeper*. */
    this.sources = screens.filter(({ kind }) => kind === "follow-up");
    const check = /** @type {Screen} */ (screens.find(({ kind }) => kind === "compare"));
    /** The same ones as they're asked after the check, which keeps its picture on the stage. @type {Screen[]} */
    this.screens = this.sources.map((source) => ({
      ...check,
      kind: source.kind,
      id: `answer.${source.id}`,
      source,
    }));
  }

  /** Return the one to ask after the check or after another one: a missed one, a new one, or else the oldest. @param {Screen} screen */
  after(screen) {
    const rows = load().follow_ups;
    const rowOf = (/** @type {Screen} */ each) => rows[this.#keyOf(each)];
    const open = this.screens.slice(this.screens.indexOf(screen) + 1).filter((each) => !rowOf(each)?.had);
    if (this.asksAll && open.length > 0) return open[0];
    if (screen.kind !== "compare") return null;
    const asked = this.screens.filter(rowOf).sort((a, b) => rowOf(a).at - rowOf(b).at);
    return asked.find((each) => !rowOf(each).had) ?? open[0] ?? asked[0] ?? null;
  }

  /** @param {Screen} screen @param {boolean} had */
  save(screen, had) {
    update(({ follow_ups: rows }) => (rows[this.#keyOf(screen)] = { had, at: Date.now() }));
  }

  /** Return whether it was missed when it was last asked. @param {Screen} screen */
  wasMissed(screen) {
    return load().follow_ups[this.#keyOf(screen)]?.had === false;
  }

  /** @param {Screen} screen */
  #keyOf(screen) {
    return `${this.question}/${this.sources.indexOf(screen.source ?? screen) + 1}`;
  }
}
