/**
 * *Why?* about an event or a write: the server's answer in a few sentences, and the same run without its cause.
 * The technical details are a chain of events, each of which links to its moment.
 */
import { announce } from "../../core/announcer.js";
import { address } from "../../core/connection.js";
import { block, make, makeButton } from "../../core/dom.js";
import { operationWords, seconds } from "../../core/vocabulary.js";
import { take } from "../card/offers.js";
import { marked } from "../playback/narrator.js";
import { waitBars } from "./wait-bars.js";

/** True to show indexes, terms and event names. Applies to every explanation. */
let isPrecise = false;
let showsDetails = false;

/** Create a button that explains what became of a write. @param {Page} page @param {number} operation @param {string} label the write in words */
export function whyWrite(page, operation, label) {
  const explain = (/** @type {MouseEvent} */ event) => {
    event.stopPropagation();
    page.why(null, operation);
  };
  return makeButton("Why?", explain, {
    className: "loss-why",
    "aria-label": `Why? What became of ${label}`,
  });
}

/** Create a button that shows a write step by step. @param {Page} page @param {number} operation @param {string} label the write in words @param {string} [className] */
export function trackWrite(page, operation, label, className = "loss-why") {
  const open = (/** @type {MouseEvent} */ event) => {
    event.stopPropagation();
    page.track(operation);
  };
  return makeButton("Step by step", open, {
    className: `${className} to-track`,
    "aria-label": `Step by step: ${label}`,
  });
}

/**
 * Return the explanation as a view for the dock, or null if the server has none.
 * @param {Page} page @param {() => void} close
 * @param {number | null} sequence the event that is asked about @param {number} [operation] the write, instead
 * @returns {Promise<import("../../dock/dock.js").DockTab | null>}
 */
export async function explanation(page, close, sequence, operation) {
  const { run, shownUs } = page.store;
  const { highlighted } = page;
  const proof = page.connection.cause?.(sequence, operation, Math.round(shownUs));
  const answer = await page.connection.why(operation === undefined ? sequence : null, operation);
  if (!proof && !page.report(answer)) return null;
  const { chain = [] } = answer;
  const end = chain.find((reason) => reason.asked) ?? chain.at(-1);
  const small = { className: "button small" };
  const turn = () => {
    isPrecise = !isPrecise;
    draw();
  };
  const toggle = makeButton("Show indexes and terms", turn, small);
  const says = make(
    "p.why-answer",
    { tabIndex: -1 },
    proof ? "Playing the run again to find the cause…" : "",
  );
  const actions = make("div.why-actions");
  const list = make("ol.chain");
  const details = make(
    "details.why-details",
    { open: showsDetails, hidden: chain.length === 0 },
    make("summary", { onclick: () => (showsDetails = !details.open) }, "Technical details"),
    list,
    toggle,
  );
  const head = make(
    "div.dock-tools",
    make("h2", "Why?"),
    make("span.spring"),
    makeButton("Close", close, small),
  );
  draw();
  void tell();
  return {
    element: make(
      "section.dock-tab.report.why",
      { ariaLabel: "Why?" },
      head,
      make("div.report-body", says, actions, details),
    ),
    enter: () => says.focus({ preventScroll: true }),
    frame: () => page.store.run !== run && close(),
    leave: () => page.highlight(page.store.run === run ? highlighted : null),
  };

  function draw() {
    toggle.setAttribute("aria-pressed", String(isPrecise));
    list.replaceChildren(...chain.map((reason) => link(page, reason)));
  }

  /** @param {OfferState} remedy */
  function offerRemedy(remedy) {
    if (!remedy.commands.every(page.allows)) return;
    const follow = () => take(page, remedy).then(close);
    actions.before(make("p.why-remedy", makeButton(remedy.label, follow, small), remedy.note ?? ""));
  }

  /** Show the answer. A saved page, or a server that's busy, has only the chain. */
  async function tell() {
    const cause = await proof;
    if (!cause || "error" in cause) {
      const why =
        cause?.error.says ??
        (proof ? "The server is too busy to find the cause. Ask again in a moment." : "");
      says.textContent = [end?.answer, why].filter(Boolean).join(" ") || "These events led to it.";
      details.open = true;
    } else {
      says.replaceChildren(...marked(besideCard(page, cause) ?? cause.says));
      if (cause.mechanism) says.after(mechanismLine(cause.mechanism));
      if (cause.bars?.length) says.before(waitBars(cause.bars)); // First, so that a phone shows them.
      if (cause.remedy) offerRemedy(cause.remedy);
      if (cause.omitted.length > 0 && document.body.dataset.page === "play")
        actions.append(withoutButton(page, cause));
      const asked = page.store.newest?.operations[cause.operation ?? ""];
      if (asked && document.getElementById("picture")) {
        const show = () => page.stage.set({ isSpaceTime: true, operation: asked.id });
        actions.append(makeButton("Space-time diagram", show, small));
      }
      if (asked && asked.kind !== "read")
        actions.append(trackWrite(page, asked.id, operationWords(asked), small.className));
    }
    if (says.isConnected) announce(says.textContent ?? "");
  }
}

/** Return the answer without the card's sentences, if that card is in view. @param {Page} page @param {Cause} cause */
function besideCard(page, { beside_card }) {
  const isShown = beside_card?.result === page.store.whole?.result?.id;
  return isShown && document.getElementById("result-says")?.checkVisibility() ? beside_card?.says : undefined;
}

/** The kind of page that teaches a mechanism, by its folder. @type {Record<string, string>} */
const TAUGHT_BY = { lessons: "lesson", outages: "outage", interview: "interview question" };

/** Create the line with a mechanism's name, and a link to the page that teaches it. @param {MechanismFrame} mechanism */
function mechanismLine({ name, lesson }) {
  const line = make("p.why-mechanism", "Known as ", make("b", name));
  const [folder, id] = lesson.split("/");
  // A lesson doesn't link to itself, and a frame or a course package may have no other page.
  if (window.top === window && document.getElementById("lesson")?.dataset.lesson !== id)
    line.append(" · ", make("a", { href: address(lesson) }, `See the ${TAUGHT_BY[folder]}`));
  return line;
}

/** Create the button that plays the run without its causes. @param {Page} page @param {Cause} cause */
function withoutButton(page, { omitted, until_us, operation }) {
  const play = async () => {
    block(button, "That run is on its way.");
    const { run } = page.store;
    const answer = await page.connection.without?.(omitted, until_us, operation);
    block(button, "");
    if (!answer || !page.report(answer) || page.store.run === run) return;
    // A branch has been played to its end. Any other run plays by itself.
    const { branches, preview } = page.store;
    if (branches.length > 1 && (await page.jump(() => preview?.from_us))) page.play();
  };
  const button = makeButton("Replay without the cause", play, {
    className: "button small",
    title: "Play the same run without this cause. Undo brings this one back.",
  });
  return button;
}

/** @param {Reason} reason */
const words = ({ plain, precise }) => (isPrecise ? precise : plain);

/** @param {Page} page @param {Reason} reason */
function link(page, reason) {
  const time = seconds(page.store.newest, reason.at_us);
  const go = () => {
    page.pause();
    page.seek(reason.at_us);
    page.highlight({ sequence: reason.sequence });
  };
  return make(
    "li",
    { className: reason.asked ? "asked" : "" },
    makeButton(time, go, { className: "moment", "aria-label": `Go to ${time}` }),
    make("span", words(reason)),
  );
}
