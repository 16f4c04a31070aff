/**
 * The narrator: the sentence below the picture, and what a screen reader announces. A caption that the picture
 * shows in a bubble is only spoken.
 */
import { announce } from "../../core/announcer.js";
import { byId, make } from "../../core/dom.js";
import { aroundData } from "../../core/phrases.js";
import { CALM } from "../../core/store.js";
import { remedyButton } from "../card/offers.js";
import { lineOf } from "./sentence.js";

/** @import { Line } from "./sentence.js" */

/** A screen reader can't keep up with a script, so summaries are announced at most this often. */
const SPOKEN_EVERY_MS = 1500;
/** A text of up to this many characters always fits its box. */
const SHORT_CHARACTERS = 60;
/** Controls that leave slow motion alone: they're for watching it, or only open a menu. */
const WATCHING = "#narration, .bar, #dock, #card, header, dialog, [aria-haspopup]";

export class Narrator {
  /** @type {Line} */
  #line = { text: "", tone: "info" };
  #isSlow = false;
  #isInBubble = false;
  /** @type {HTMLElement | undefined} */
  #remedy;
  /** Other pages follow a script, so there's nothing to skip or to mend. */
  #isPlayground = document.body.dataset.page === "play";
  #spokenAtMs = -SPOKEN_EVERY_MS;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #later;
  /** Names the run and, in a lesson, what it's there for. */
  #scene = "";
  /** The sentence that the scene began with. It's about the set-up, which nobody has watched. */
  #setUp = "";
  /** Set once a person has acted: on this page or, in a lesson, in this scene. */
  #hasActed = false;
  /** Set once the scene has had a caption. */
  #hasCaptions = false;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    byId("narration-why").addEventListener("click", () => {
      const { sequence = null, operation } = this.#line;
      page.why(sequence, operation ?? undefined);
    });
    byId("narration-replay").addEventListener("click", () => page.replayMoment());
    byId("narration-skip").addEventListener("click", () => page.playback(page.store.hold ? "play" : "hurry"));
    // This comes before the press's own command, which may have something new to explain.
    document.addEventListener("click", ({ target }) => this.#skipFor(target), { capture: true });
    document.addEventListener("page:act", () => (this.#hasActed = true));
    for (const id of ["play", "instruments", "time-tools", "scrub"])
      byId(id).addEventListener("click", () => (this.#hasActed = true));
  }

  /** Skip slow motion, because the person has moved on. @param {EventTarget | null} target */
  #skipFor(target) {
    if (!this.#isSlow || !(target instanceof Element) || target.closest(WATCHING)) return;
    if (target.closest("button, #diagram")) this.page.playback("hurry");
  }

  /** Show the sentence of the moment that has just been painted. @param {ClusterState} state @param {Line} line */
  tell(state, line) {
    this.#say(state, line);
    this.#hideRepetition();
  }

  /** Leave out the note below the logs while the sentence in view has the same words. */
  #hideRepetition() {
    const { host } = this.page.stage;
    const note = host.querySelector(".rows .note")?.textContent?.replaceAll("’", "'");
    const isSame = Boolean(note) && this.#line.text.includes(String(note));
    const isRepeated =
      isSame && (this.#isInBubble || byId("narration").checkVisibility({ visibilityProperty: true }));
    host.classList.toggle("note-repeated", isRepeated);
  }

  /** @param {ClusterState} state @param {Line} line */
  #say(state, line) {
    const { store, preparations } = this.page;
    const [{ hold }, { cue = null }] = [store, line];
    if (cue === null && state.summary?.is_aside && preparations.includes(state.command ?? "")) return;
    this.#yieldToBubble(cue !== null && hasBubble(this.page.stage.host));
    const isLive = store.viewUs === null && store.isPlaying;
    const isSlow = hold !== null || (cue !== null && (this.#isSlow || store.rate < store.speed));
    this.#offerSkip(isSlow && isLive && this.#isPlayground);
    const before = this.#line;
    this.#line = line;
    this.#followScene(state);
    const isOpening = store.start.scenario === CALM && line.operation === 1; // Nobody has acted yet.
    byId("narration-tools").hidden = isOpening || (line.sequence ?? line.operation) === undefined;
    byId("narration-replay").hidden = this.#isSlow || line.sequence === undefined;
    if (line.text === before.text) return;
    if (line.load !== undefined && this.#isPlayground) this.#remedy ??= this.#offerRemedy();
    byId("narration-remedy").hidden = line.load === undefined;
    byId("narration").dataset.tone = line.tone;
    byId("narration-text").replaceChildren(...marked(line.text));
    fit(byId("narration"), line.text);
    if (line.load === undefined || line.load !== before.load) this.#speak(cue !== null || hold !== null);
  }

  /** Keep the sentence out of sight while the picture shows it. @param {boolean} isInBubble */
  #yieldToBubble(isInBubble) {
    if (isInBubble === this.#isInBubble) return;
    this.#isInBubble = isInBubble;
    byId("narration-text").classList.toggle("hidden", isInBubble);
    fit(byId("narration"), this.#line.text);
  }

  /** Add the button that helps with heavy load. The card has it too, while that's open. */
  #offerRemedy() {
    return byId("narration-remedy").appendChild(remedyButton(this.page));
  }

  /** Show *Skip* in place of the other buttons, and keep the focus among them. @param {boolean} isSlow */
  #offerSkip(isSlow) {
    if (isSlow === this.#isSlow) return;
    this.#isSlow = isSlow;
    if (byId("narration-tools").contains(document.activeElement)) byId("narration").focus();
    byId("narration-skip").hidden = !isSlow;
    byId("narration-why").hidden = byId("narration-replay").hidden = isSlow;
  }

  /** Notice when another scene begins. @param {ClusterState} state */
  #followScene(state) {
    const { store, stage } = this.page;
    const { step, place, playing } = store.lesson ?? {};
    const scene = JSON.stringify([store.run, step, place, playing?.id]);
    if (scene === this.#scene) return;
    this.#scene = scene;
    clearTimeout(this.#later);
    this.#hasActed &&= store.lesson === null;
    this.#hasCaptions = false;
    this.#setUp = this.#hasActed ? "" : lineOf(state, null, store.lesson === null, stage.look).text;
  }

  /** Return whether a listener needs the sentence. @param {boolean} isCaption */
  #isNews(isCaption) {
    const { page, film } = document.body.dataset;
    // The home page has a voice of its own, and some screens show no cluster.
    if (page === "home" || !byId("narration").closest(".stage")?.checkVisibility()) return false;
    if (!isCaption && this.#line.text === this.#setUp) return false;
    if (page !== "lesson") return this.#hasActed || this.page.store.start.scenario !== CALM;
    // A prepared run is told by its captions, and then by its verdict.
    if (film === undefined) return this.#hasActed;
    return (this.#hasCaptions ||= isCaption) ? isCaption : true;
  }

  /** Announce the sentence: a caption at once, since time waits for it. @param {boolean} isCaption */
  #speak(isCaption) {
    clearTimeout(this.#later);
    if (!this.#isNews(isCaption)) return;
    const waitMs = isCaption ? 0 : this.#spokenAtMs + SPOKEN_EVERY_MS - performance.now();
    if (waitMs > 0) return void (this.#later = setTimeout(() => this.#speak(false), waitMs));
    this.#spokenAtMs = performance.now();
    this.#setUp = "";
    announce(this.#line.text);
  }
}

/** Return whether a picture shows a caption. It may have no room for one, or its page may hide it. @param {HTMLElement} host */
function hasBubble(host) {
  const box = host.querySelector('.bubble:not([display="none"]) .box');
  return box !== null && box.checkVisibility({ visibilityProperty: true }) && box.getClientRects().length > 0;
}

/** Turn a sentence into nodes, with log entries such as `x=3` set as code. @param {string} text @returns {(Node | string)[]} */
export function marked(text) {
  return aroundData(text).map((part, place) =>
    place % 2 === 1 && part.includes("=") ? make("code", part) : part,
  );
}

/** Use smaller type for a sentence that's too long for its box. Measuring costs a layout, so skip short ones. @param {HTMLElement} box @param {string} text */
function fit(box, text) {
  box.classList.remove("long");
  if (text.length > SHORT_CHARACTERS) box.classList.toggle("long", box.scrollHeight > box.clientHeight + 1);
}
