/** Buttons for what the server suggests about heavy traffic: a remedy, one more shard, other keys. */
import { address } from "../../core/connection.js";
import { block, makeButton, setText } from "../../core/dom.js";
import { RECIPES, setupInPlace } from "../../core/recipes.js";
import { programOf } from "../../core/state.js";

/** @typedef {Pick<Page, "store" | "say" | "restart" | "press" | "connection">} Taker */

/** Holds the main button's place, and so the focus, until there's a next step. @type {OfferState} */
export const MEASURING = { label: "Measuring…", commands: [], settings: null, refusal: "" };

/** Return the main button under traffic. @param {DemandState | null | undefined} demand @returns {OfferState | null} */
export const nextOffer = (demand) => demand?.guide?.action ?? (demand?.guide?.is_waiting ? MEASURING : null);

/**
 * Set up an item of *Try this* or open its page, in the present system if it works there.
 * @param {Taker} page @param {string} id @param {{ query?: string, replaces?: boolean }} [opening]
 *   more fields for that page's address, and whether it takes this one's place in the history
 */
export async function startRecipe(page, id, { query = "", replaces = false } = {}) {
  const { whole } = page.store;
  const [{ systems, page: path }, present] = [RECIPES[id], programOf(whole) || whole?.run.system];
  const system = systems.find((each) => each === present) ?? systems[0];
  const commands = setupInPlace(page.store, id);
  if (path) {
    await page.connection.playback("pause"); // The room waits for the visitor to come back.
    location[replaces ? "replace" : "assign"](address(`${path}?${query}table=${system}`));
  } else if (commands) await take(page, { settings: null, commands });
  else await page.restart({ scenario: `try-${id}-${system}` });
}

/** True while an offer is being carried out: a second press would repeat it. */
let isTaking = false;

/** Carry out an offer, and let time pass, so that its effect shows. @param {Taker} page @param {Pick<OfferState, "settings" | "commands">} offer */
export async function take(page, { settings, commands }) {
  if (isTaking) return page.say("Still working on your last request.");
  isTaking = true;
  try {
    await page.press(commands, { settings, plays: true });
  } finally {
    isTaking = false;
  }
}

/** Create a button that stands for whichever offer it's shown. @param {(offer: OfferState) => unknown} press */
export function makeOfferButton(press) {
  /** @type {OfferState | null} */
  let shown = null;
  const root = makeButton("", () => shown && press(shown), { hidden: true });
  /** @param {OfferState | null} offer null hides the button @param {string} [why] a reason to disable it */
  const show = (offer, why = "") => {
    shown = offer;
    root.hidden = offer === null;
    setText(root, offer?.label ?? "");
    block(root, offer?.refusal || why);
  };
  return { root, show };
}

/** Create the button for the remedy of a rate that isn't reached. It's hidden while there's none. @param {Page} page */
export function remedyButton(page) {
  const { root, show } = makeOfferButton((offer) => take(page, offer));
  const draw = () => {
    const remedy = page.store.whole?.traffic?.demand?.remedy;
    show(remedy?.commands.every(page.allows) ? remedy : null);
  };
  page.store.subscribe(draw);
  draw();
  return root;
}
