/** Draws a slide in a fixed picture of 1920 × 1080, or 1440 on a 4:3 projector, scaled as a whole to its host. */
import { make } from "../core/dom.js";
import { markAll, words } from "../core/word-marks.js";
import { setDirections } from "./direction.js";
import { fitOptions, fitText } from "./fit.js";
import { liftImages } from "./images.js";
import { Picture, prefetch } from "./pictures/picture.js";
import { writeProse } from "./prose.js";
import { drawOptions, drawShares } from "./vote.js";

const [WIDTH, HEIGHT] = [1920, 1080];

/**
 * The layouts, each with the largest type of its title. The style sheet gives the picture its box, and the words
 * shrink to fit the rest.
 */
const TITLE_PX = { poster: 112, prose: 72, beside: 54, above: 54, table: 46 };
/** A 4:3 wall has fewer pixels, and more height for words. */
const STRETCHED_TITLE_PX = 60;
/** The largest type of a premise and its options. */
const OPTIONS_PX = { inRow: 34, usual: 40, roomy: 44 };
/** The height of the words above a wide picture. */
const ABOVE_PX = 200;
/** The heights in which a premise and the options are fitted. */
const [PREMISE_HEIGHT_PX, OPTIONS_HEIGHT_PX] = [{ withOptions: 270, alone: 340 }, 500];
/** Beside a picture, options get at least this much of the bottom, so the words above don't move them. */
const OPTIONS_HEIGHT_PX_MIN = 430;
/** A longer title is a sentence, and gets lighter type. */
const HEADING_CHARACTERS_MAX = 110;
/** A longer text goes beside its image. */
const ABOVE_IMAGE_CHARACTERS_MAX = 170;

/**
 * Return whether a slide plays a run, or rests on the way to its result.
 * @param {Slide} slide
 */
const isMidway = ({ kind, picture, answer }) =>
  kind === "run" || (kind === "result" && picture?.is_moment && answer === null);

/** Return a slide's layout. With a picture, the words don't matter. @param {Slide} slide @returns {keyof typeof TITLE_PX} */
function layoutOf({ kind, question, picture, html }) {
  // A story's chart of what clients got spans many changes, so it needs the width.
  if (picture?.is_moment && picture.focus?.gauge === "costs") return "above";
  if (picture?.table) return "table";
  if (picture)
    return picture.kind === "cluster" && !picture.callouts && !picture.has_earlier ? "beside" : "above";
  if (question?.options.length) return "prose";
  if (html.includes("<img "))
    return html.replace(/<[^>]*>/g, "").length > ABOVE_IMAGE_CHARACTERS_MAX ? "beside" : "above";
  return kind === "poster" || kind === "end" || html === "" ? "poster" : "prose";
}

/** Return the small and the large line above a slide's text. @param {Slide} slide */
function headingsOf(slide) {
  const { kind, kicker, crumb, title, question, chosen, picture } = slide;
  if (kind === "ask") return ["", title];
  if (!question?.options.length || (isMidway(slide) && picture?.is_moment))
    return [kicker || (title.startsWith(crumb) ? "" : crumb), title];
  return ["", kind === "run" && chosen !== null ? `${chosen} · ${question.options[chosen - 1]}` : title];
}

export class SlideView {
  #premise = make("p.wall-premise");
  #kicker = make("p.wall-kicker");
  #title = make("h2.wall-title");
  #box = make("div.wall-picture");
  #images = make("div.wall-images");
  #options = make("ol.wall-options");
  #text = make("div.wall-text");
  #caption = make("p.wall-caption", { "aria-live": "polite" });
  #words = make(
    "div.wall-words",
    this.#premise,
    make("div.wall-head", this.#kicker, this.#title),
    make("div.wall-below", this.#text, this.#caption),
    this.#options,
  );
  /** The line at the bottom of a question. */
  foot = make("div.wall-foot");
  /** The whole picture. */
  root = make("div.wall", this.#words, this.#box, this.#images, this.foot);
  #resizing = new ResizeObserver(([{ contentRect }]) => this.#scale(contentRect.width));
  /** Counts the calls of `show`, so that a later one wins. */
  #calls = 0;
  #drawVotes = () => {};
  /** How many times higher than 1080 the wall is. Type grows with it, as far as it fits. */
  #stretch = 1;
  /** Called when that changes: the slide has to be laid out again. */
  onReshape = () => {};
  /** @type {import("../pdf/view.js").PdfView | undefined} */
  #pdf;

  /** @param {HTMLElement} host @param {() => void} [onEnd] called when a run has played */
  constructor(host, onEnd) {
    host.classList.add("wall-frame");
    host.replaceChildren(this.root);
    this.#scale(host.clientWidth);
    this.#resizing.observe(host);
    this.picture = new Picture(this.#box, { onCaption: (text) => this.#say(text), onEnd });
  }

  /**
   * Draw a slide. A run plays on from `playedMs`; with `still`, it shows its end instead. Resolve to false if the
   * picture couldn't be loaded. The words are there even so.
   * @param {Slide} slide @param {{ still?: boolean, playedMs?: number }} [options]
   */
  async show(slide, { still = false, playedMs = 0 } = {}) {
    const call = ++this.#calls;
    this.root.ariaBusy = "true";
    const { pdf } = slide;
    const drawing = pdf && this.pdfView().then((view) => view?.draw(pdf));
    const fetching = slide.picture && prefetch(slide.picture.recording);
    const [page] = await Promise.all([drawing, fetching, fontsLoaded()]);
    if (call !== this.#calls) return true;
    this.picture.close(); // Or each measurement of the words would restyle it.
    this.#write(slide);
    this.#pdf?.show(pdf, page);
    if (page?.language) this.root.lang = page.language;
    this.#fit(slide);
    still ||= slide.kind !== "run";
    const showing = { still, isAsked: slide.kind === "ask", playedMs, hasFixedNodes: true };
    const isDrawn = await this.picture.show(slide.picture, showing).then(
      () => true,
      () => false,
    );
    if (call !== this.#calls) return true;
    // An earlier slide's picture would contradict these words.
    this.#box.toggleAttribute("data-missing", !isDrawn);
    this.root.ariaBusy = null;
    return isDrawn;
  }

  /** Return the part that shows PDFs, unless it can't be loaded. Most lectures never need it. */
  async pdfView() {
    const loaded = await import("../pdf/view.js").catch(() => null);
    if (loaded && !this.#pdf) {
      this.#pdf = new loaded.PdfView(/** @type {HTMLElement} */ (this.root.parentElement));
      this.#box.before(this.#pdf.root);
    }
    return this.#pdf;
  }

  /** Show how the hall voted, on this slide and the following ones. @param {import("./vote.js").Votes | null} votes */
  showVotes(votes) {
    this.#drawVotes = () => drawShares(this.#options, votes ?? {});
    this.#drawVotes();
  }

  close() {
    this.#calls += 1;
    this.#resizing.disconnect();
    this.picture.close();
  }

  /** @param {number} width */
  #scale(width) {
    this.root.style.setProperty("--scale", String(width / WIDTH));
    const stretch = this.root.offsetHeight / HEIGHT || 1;
    if (stretch === this.#stretch) return;
    this.#stretch = stretch;
    this.onReshape();
  }

  /** @param {Slide} slide */
  #write(slide) {
    Object.assign(this.root.dataset, { kind: slide.kind, slide: slide.id, layout: layoutOf(slide) });
    this.root.lang = slide.language ?? "en";
    this.#box.hidden = slide.picture === null;
    this.#caption.hidden = slide.kind !== "run" || slide.picture?.is_moment === true;
    const premise = slide.question?.premise ?? "";
    this.#premise.replaceChildren(...(premise === "" ? [] : words(premise)));
    headingsOf(slide).forEach((text, place) => {
      const line = [this.#kicker, this.#title][place];
      line.replaceChildren(...words(text));
      line.hidden = text === "";
    });
    this.#title.classList.toggle("sentence", slide.title.length > HEADING_CHARACTERS_MAX);
    writeProse(this.#text, slide.html);
    liftImages(this.#text, this.#images);
    markAll(this.#text);
    if (slide.number !== "") this.#text.prepend(make("b.wall-number", ...words(slide.number)), " ");
    this.#say("");
    drawOptions(this.#options, isMidway(slide) ? null : slide);
    setDirections(this.#words);
    this.root.toggleAttribute("data-track", slide.picture?.track !== undefined);
    this.root.toggleAttribute("data-options", this.#options.hasChildNodes());
    this.#drawVotes();
  }

  /** Choose the sizes of the words. Those of a premise and its options depend only on their question. @param {Slide} slide */
  #fit(slide) {
    const [layout, premise, options, stretch] = [
      layoutOf(slide),
      this.#premise,
      this.#options,
      this.#stretch,
    ];
    const hasOptions = options.hasChildNodes();
    [premise.hidden, options.style.minHeight] = [false, ""];
    const premisePx = PREMISE_HEIGHT_PX[hasOptions ? "withOptions" : "alone"] * stretch;
    fitText(premise, layout === "prose" || stretch > 1 ? OPTIONS_PX.roomy : OPTIONS_PX.usual, premisePx);
    const optionsPx = (layout === "above" ? ABOVE_PX : OPTIONS_HEIGHT_PX) * stretch;
    if (layout === "table") fitText(options, OPTIONS_PX.inRow, optionsPx);
    else if (hasOptions) fitOptions(options, parseFloat(premise.style.fontSize), optionsPx);
    // A run's words take its place. A quiz keeps it for its answer, so that nothing moves.
    premise.hidden = !premise.hasChildNodes() || (slide.picture !== null && slide.kind !== "ask");
    if (layout === "beside")
      options.style.minHeight = `${OPTIONS_HEIGHT_PX_MIN + (HEIGHT * (stretch - 1)) / 2}px`;
    const heightPx = layout === "above" ? ABOVE_PX * stretch : this.#words.clientHeight;
    const titlePx = Math.max(TITLE_PX[layout], stretch > 1 ? STRETCHED_TITLE_PX : 0);
    if (fitText(this.#words, titlePx, heightPx) || layout !== "beside") return;
    options.style.minHeight = "";
    fitText(this.#words, titlePx, heightPx);
  }

  /** @param {string} text */
  #say(text) {
    this.#caption.replaceChildren(...(text === "" ? [] : words(text)));
  }
}

/** Text is fitted by measuring it, so it needs its own typefaces first. */
const fontsLoaded = () =>
  Promise.allSettled(["Inter", "JetBrains Mono"].map((name) => document.fonts.load(`1em "${name}"`)));
