/** *Undo* and *Start over*. The server knows what can be taken back. */
import { announce } from "../../core/announcer.js";
import { block, byId } from "../../core/dom.js";
import { CALM } from "../../core/store.js";
import { toolsInUse } from "../system/menu.js";
import { firstRunOf } from "./restart.js";

/** Why neither works on this page, if it's one where they don't. */
const NEVER = document.body.dataset.page === "real" ? "Real servers can’t go back in time." : "";

export class Undo {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    byId("undo").addEventListener("click", () => page.undo());
    byId("start-over").addEventListener("click", () => page.startOver());
    block(byId("start-over"), NEVER);
  }

  change() {
    const { what, why_not: whyNot } = this.page.store.undo;
    const button = byId("undo");
    const why = NEVER || whyNot;
    const title = why ? "" : `Undo ${what}`;
    block(button, why);
    if (button.title !== title) button.title = title;
  }

  async undo() {
    const { page } = this;
    if (NEVER) return page.say(NEVER);
    const { what } = page.store.undo;
    page.select(null);
    if (page.report(await page.connection.undo())) announce(`Undid ${what}.`);
  }

  /** Start a calm cluster of the same system or program, and of the size that it began with. A lesson has its own scene to return to. */
  async startOver() {
    const { page } = this;
    if (page.store.lesson !== null) return byId("restore").click();
    const state = page.store.newest;
    const { scenario, settings } = firstRunOf(state);
    const tools = state?.run.words && (await toolsInUse(page));
    // A ready-made scenario's number of nodes isn't the person's choice.
    const isOwn = [CALM, "own"].includes(page.store.start.scenario ?? "");
    const nodes = isOwn && Number(state?.settings.nodes) > 1 && { nodes: Number(state?.settings.nodes) };
    await page.restart({ scenario, settings: { ...settings, ...tools, ...nodes } });
  }
}
