/** The lecture's present place: the slide's title, the next press, the notes, and small copies of the wall. */
import { byId, make, setText } from "../../core/dom.js";
import { counted } from "../../core/phrases.js";
import { words } from "../../core/word-marks.js";
import { nameOf } from "../../wall/position.js";
import { SlideView } from "../../wall/slide.js";
import { redraw } from "./redraw.js";

/** How far a vote has come, by phase. @type {Record<string, number>} */
const PHASES = { open: 0, split: 1, run: 2, told: 2 };

/** Set a button's words, after its key. @param {string} id @param {string} text */
export const label = (id, text) => setText(byId(id).querySelector("span"), text);

/** Return whether Back and Next move through a live run instead of turning slides. @param {ConsoleDocument} doc */
export const movesByMoments = ({ items, slide, live, blank, join }) =>
  !blank && !join && (live?.what_if || (items === 1 && slide.kind === "playground"));

/** @param {ConsoleDocument} doc @param {boolean} hidesNotes */
export function drawNow(doc, hidesNotes) {
  const { slide, live, item, items, order } = doc;
  const title = doc.ended
    ? "The lecture has ended"
    : live?.what_if
      ? `What if…${live.side && ` on ${live.side}`}`
      : slide.title || slide.kicker || order[item].title;
  const place = [
    items > 1 && `${item + 1} of ${items}`,
    slide.crumb,
    doc.blank && "the projector is blank",
    doc.join && "the join slide is up",
  ];
  setText(byId("place"), place.filter(Boolean).join(" · "));
  const next = movesByMoments(doc) ? "Go to the next key moment" : (doc.next ?? "That was the last slide");
  const isNew = redraw(byId("slide-title"), title, () => words(title));
  if (redraw(byId("next-says"), next, () => words(next)) || isNew)
    setText(
      byId("spoken"),
      `${byId("slide-title").textContent}. Next press: ${byId("next-says").textContent}`,
    );
  byId("next").ariaDisabled = String(doc.next === null && !movesByMoments(doc));
  byId("next").hidden = doc.ended;
  byId("phases").hidden = !doc.vote || !(doc.phase in PHASES) || live !== null || doc.ended;
  for (const [place, phase] of [...byId("phases").children].entries())
    phase.ariaCurrent = place === PHASES[doc.phase] ? "step" : null;
  // A poll has no run, and may have no answer.
  const isPoll = order[item].kind === "poll";
  setText(byId("phases").lastElementChild, isPoll ? "Answer" : "Run");
  byId("phases").lastElementChild?.toggleAttribute("hidden", isPoll && !slide.speaker?.right.length);
  label("join", doc.join ? "Hide the join slide" : "Join slide");
  label("blank", doc.blank ? "Show the slide" : "Blank");
  label("what-if", live?.what_if ? "Back to the lecture" : "What if…");
  byId("what-if").toggleAttribute("disabled", !live?.what_if && !doc.can.includes("leave"));
  const invitation = doc.reach.problem ?? `${counted(doc.here, "phone")} at ${doc.address}, code ${doc.code}`;
  setText(byId("joined"), doc.join || slide.kind === "join" ? invitation : "");
  drawNotes(doc, hidesNotes);
}

/** @param {ConsoleDocument} doc @param {boolean} hidesNotes */
function drawNotes({ slide, live, order, item }, hidesNotes) {
  const sides = (slide.speaker?.sides ?? []).map((title, place) => `${place + 1} for ${title}`);
  const whatIf = [
    "The projector shows a live copy of the run. A filled button does what the slide does. Change something, ask for a prediction, then try it. Your slide and its votes stay as they were.",
    ...(sides.length > 1 ? [`To copy another run, press ${sides.join(", ")}.`] : []),
  ];
  const own = order[item].notes;
  /** @type {SlideNote[]} */
  const notes = [
    ...(live?.what_if ? [{ label: "What if", lines: whatIf }] : []),
    ...(slide.speaker?.notes ?? []),
    ...(own ? [{ label: "For this part", lines: own.trim().split(/\s*\n\s*/) }] : []),
    ...(hidesNotes
      ? [{ label: "Hidden", lines: ["Your notes could give an answer away. Hold C to read them."] }]
      : []),
  ];
  const isNew = redraw(byId("notes"), notes, () =>
    notes.length === 0
      ? [make("p", "This slide has no notes.")]
      : notes.flatMap(({ label, lines }) => [
          make("h2", label),
          ...lines.map((line) => make("p", ...words(line))),
        ]),
  );
  if (isNew) fitNotes();
}

/** Make long notes fit without scrolling: first the small slides go, then the type shrinks. */
export function fitNotes() {
  const panel = /** @type {HTMLElement} */ (byId("notes").parentElement);
  for (const fit of ["roomy", "alone", "small", "smallest"]) {
    panel.dataset.fit = fit;
    if (panel.scrollHeight <= panel.clientHeight) break;
  }
  panel.scrollTo(0, 0);
}

/** Small copies of this slide and the next, for a speaker who has the wall behind them. */
export class Previews {
  #views = ["preview-now", "preview-next"].map((id) => ({
    host: byId(id),
    view: new SlideView(byId(id)),
    key: "",
  }));
  #box = /** @type {HTMLElement} */ (document.querySelector(".desk-previews"));
  #playedMs = 0;

  /** @param {ConsoleDocument} doc */
  draw({ slide, upcoming, live, phase, played_ms: playedMs }) {
    this.#playedMs = playedMs;
    // A PDF's page has no vote, so its copies take that room, and long notes can't push them out.
    const home = slide.pdf && !live ? byId("next").parentElement : byId("notes").parentElement;
    if (this.#box.parentElement !== home) {
      home?.append(this.#box);
      fitNotes();
    }
    const slides = [live ? null : slide, upcoming];
    for (const [place, preview] of this.#views.entries()) {
      const shown =
        slides[place]?.kind === "join" || slides[place]?.kind === "playground" ? null : slides[place];
      preview.host.parentElement?.classList.toggle("absent", !shown);
      const key = shown ? nameOf(shown) : "";
      // It doesn't play by itself: it follows the wall, so it's never ahead of it.
      const follows = place === 0 && phase === "run";
      preview.view.picture.pause(true);
      if (follows && key === preview.key) preview.view.picture.seek(playedMs);
      // A slide chooses its layout by measuring, so it has to wait until its tab is shown.
      if (!shown || key === preview.key || preview.host.offsetWidth === 0) continue;
      preview.key = key;
      const drawn = preview.view.show(shown, follows ? { playedMs } : { still: true });
      // The wall may have played on while it was being drawn.
      if (follows) void drawn.then(() => preview.view.picture.seek(this.#playedMs));
    }
  }
}
