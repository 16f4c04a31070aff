/** Draws a slide in a fixed picture of 1920 × 1080, or 1440 on a 4:3 projector, scaled as a whole to its host. */
import { make } from "../core/dom.js";
import { markAll, words } from "../core/word-marks.js";
import { fitOptions, fitText } from "./fit.js";
import { liftImages } from "./images.js";
import { Picture, heightFor } from "./pictures/picture.js";
import { writeProse } from "./prose.js";
import { drawOptions, drawShares } from "./vote.js";

const [WIDTH, HEIGHT] = [1920, 1080];
/** On a 4:3 wall, type of this size is 20 px high at 1024 × 768. */
const STRETCHED_PX_MIN = 38;

/**
 * How each layout shares the wall: the largest type of each part, and the height that it may take before its
 * type shrinks. The picture gets the rest.
 * @typedef {[sizePx: number, heightPx: number]} TextBudget
 * @type {Record<string, { title: TextBudget, text: TextBudget, options?: TextBudget }>}
 */
const LAYOUTS = {
  poster: { title: [112, 520], text: [48, 300] },
  prose: { title: [72, 200], text: [48, 680] },
  picture: { title: [56, 124], text: [40, 230] },
  "picture-beside": { title: [56, 280], text: [40, 620] },
  image: { title: [64, 170], text: [40, Infinity] },
  "image-beside": { title: [64, 170], text: [44, 760] },
  film: { title: [52, 124], text: [40, 130] },
  moment: { title: [52, 124], text: [44, 116] },
  result: { title: [46, 124], text: [32, 84], options: [34, 256] },
  question: { title: [46, 124], text: [32, 84], options: [34, 256] },
  "question-beside": { title: [46, 228], text: [30, 150], options: [34, 580] },
  quiz: { title: [68, 270], text: [40, 160], options: [44, 500] },
  "quiz-premise": { title: [56, 150], text: [36, 150], options: [40, 400] },
};
/** A text that's higher than this goes beside its image. */
const BELOW_IMAGE_PX = 110;
const CAPTION = /** @type {TextBudget} */ ([44, 130]);
/** The type of a premise without options. With them, it has their largest. */
const PREMISE_PX = 34;

/**
 * Return whether a slide plays a run, or rests on the way to its result.
 * @param {Slide} slide
 */
const isMidway = ({ kind, picture, answer }) =>
  kind === "run" || (kind === "result" && picture?.is_moment && answer === null);

/** @param {Slide} slide */
const isOutcome = ({ kind, picture, kicker }) => kind === "result" && picture !== null && kicker !== "";

/** @param {Slide} slide */
function layoutOf(slide) {
  const { kind, question, picture, html, number } = slide;
  if (!isMidway(slide) && question?.options.length) {
    if (picture) return "question";
    return question.premise ? "quiz-premise" : "quiz";
  }
  if (picture === null && html.includes("<img ")) return "image";
  if (picture === null) return kind === "poster" || kind === "end" || html === "" ? "poster" : "prose";
  if (picture.is_moment) return "moment";
  // A measured number takes the place of its run's caption.
  return kind === "run" || number !== "" ? "film" : "picture";
}

/** Return the small and the large line above a slide. @param {Slide} slide */
function headingsOf(slide) {
  const { kind, kicker, crumb, title, question, chosen, picture } = slide;
  if (!question?.options.length || (isMidway(slide) && picture?.is_moment))
    return [kicker || (crumb === title ? "" : crumb), title];
  if (kind !== "run") return ["", title];
  // The hall has just read the question, so its run gets the room.
  return ["", chosen === null ? "" : `${chosen} · ${question.options[chosen - 1]}`];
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
  /** The line at the bottom of a question. */
  foot = make("div.wall-foot");
  /** The whole picture. */
  root = make(
    "div.wall",
    this.#premise,
    make("div.wall-head", this.#kicker, this.#title),
    this.#box,
    this.#images,
    this.#options,
    make("div.wall-below", this.#text, this.#caption, this.foot),
  );
  #resizing = new ResizeObserver(([{ contentRect }]) => this.#scale(contentRect.width));
  /** Counts the calls of `show`, so that a later one wins. */
  #calls = 0;
  /** The last question that had its picture beside it. Its answer needs that room too. */
  #besideAsk = "";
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
    const [neededPx, page] = await Promise.all([heightFor(slide.picture), drawing, fontsLoaded()]);
    if (call !== this.#calls) return true;
    this.picture.close(); // Or each measurement of the words would restyle it.
    this.#write(slide);
    this.#pdf?.show(pdf, page);
    if (page?.language) this.root.lang = page.language;
    this.#arrange(slide, neededPx);
    const showing = { still: still || slide.kind !== "run", isAsked: slide.kind === "ask", playedMs };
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
    [this.#stretch, this.#besideAsk] = [stretch, ""];
    this.onReshape();
  }

  /** @param {Slide} slide */
  #write(slide) {
    const hasOptions = LAYOUTS[layoutOf(slide)].options !== undefined;
    Object.assign(this.root.dataset, { kind: slide.kind, slide: slide.id });
    this.root.lang = slide.language ?? "en";
    this.#box.hidden = slide.picture === null;
    // A quiz keeps it for its answer, so that nothing moves. After a run, the picture gets its room.
    const premise = isMidway(slide) || isOutcome(slide) ? "" : (slide.question?.premise ?? "");
    this.#premise.replaceChildren(...(premise === "" ? [] : words(premise)));
    headingsOf(slide).forEach((text, place) => {
      const line = [this.#kicker, this.#title][place];
      line.replaceChildren(...words(text));
      line.hidden = text === "";
    });
    writeProse(this.#text, slide.html);
    liftImages(this.#text, this.#images);
    markAll(this.#text);
    if (slide.number !== "") this.#text.prepend(make("b.wall-number", ...words(slide.number)), " ");
    this.#say("");
    drawOptions(this.#options, hasOptions ? slide : null);
    this.#drawVotes();
  }

  /** Put the words below the picture or, if that leaves it less than `neededPx`, beside it. @param {Slide} slide @param {number} neededPx */
  #arrange(slide, neededPx) {
    const layout = layoutOf(slide);
    const beside = `${layout}-beside`;
    this.#fit(layout);
    if (layout === "image") return this.#text.offsetHeight > BELOW_IMAGE_PX ? this.#fit(beside) : undefined;
    if (!(beside in LAYOUTS)) return;
    // A slider's values have its question as their kicker.
    const ask = slide.question?.ask ?? (slide.picture?.track && slide.kicker);
    const isTight = this.#box.clientHeight < neededPx;
    // Time runs across the wall, so a space-time figure keeps the width, and the words give way.
    const { is_space_time: isSpaceTime, is_moment: isMoment } = slide.picture ?? {};
    if ((isSpaceTime || isOutcome(slide)) && slide.answer?.right.length === 1) {
      if (isTight || ask === this.#besideAsk) this.#fit("result");
      if (isSpaceTime || isMoment || this.#box.clientHeight >= neededPx) return;
    }
    if (isSpaceTime && isMoment) return;
    if (!isTight && ask !== this.#besideAsk) return;
    this.#besideAsk = ask ?? this.#besideAsk;
    this.#fit(beside);
  }

  /** @param {string} layout */
  #fit(layout) {
    const budgets = LAYOUTS[layout];
    const [title, text] = [this.#stretched(budgets.title), this.#stretched(budgets.text)];
    const options = budgets.options && this.#stretched(budgets.options);
    this.root.dataset.layout = layout;
    // The vote depends on it, so it never shrinks. The server limits its length.
    this.#premise.style.fontSize = `${options?.[0] ?? PREMISE_PX}px`;
    this.root.style.setProperty("--premise", `${this.#premise.offsetHeight}px`);
    if (options) fitOptions(this.#options, ...options);
    if (layout === "result") this.#options.style.setProperty("--columns", "1");
    fitText(this.#title, ...title);
    // A slide without a title has its room too.
    fitText(this.#text, text[0], text[1] + (layout === "prose" ? title[1] - this.#title.offsetHeight : 0));
  }

  /** @param {TextBudget} budget @returns {TextBudget} */
  #stretched([sizePx, heightPx]) {
    return [this.#stretch > 1 ? Math.max(sizePx, STRETCHED_PX_MIN) : sizePx, heightPx * this.#stretch];
  }

  /** @param {string} text */
  #say(text) {
    this.#caption.replaceChildren(...(text === "" ? [] : words(text)));
    if (text !== "" && this.root.dataset.layout !== "moment") fitText(this.#caption, ...CAPTION);
  }
}

/** Text is fitted by measuring it, so it needs its own typefaces first. */
const fontsLoaded = () =>
  Promise.allSettled(["Inter", "JetBrains Mono"].map((name) => document.fonts.load(`1em "${name}"`)));
