/** Buttons for what the server suggests about heavy traffic: a remedy, one more shard, other keys. */
import { block, makeButton, setText } from "../../core/dom.js";

/** True while an offer is being carried out: a second press would repeat it. */
let isTaking = false;

/** Carry out an offer, and let time pass, so that its effect shows. @param {Page} page @param {Pick<OfferState, "settings" | "commands">} offer */
export async function take(page, { settings, commands }) {
  if (isTaking) return page.say("Still working on your last request.");
  isTaking = true;
  try {
    const isReady = settings === null || (await page.restart({ settings }));
    if (isReady && (await page.send(...commands))) page.play();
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
