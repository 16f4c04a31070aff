/**
 * A screen's position in its lecture. It turns the lecturer's own pages by itself, and without the server it also goes
 * through the slides that were sent ahead. Until the server has caught up, the two positions differ.
 */

/** Return what tells a slide from any other. The recordings ahead of it depend on what the server has ready. @param {Slide} slide */
export const nameOf = (slide) => JSON.stringify({ ...slide, ahead: [] });

/** @param {SpeakerDocument} hall @returns {SpareSlide} */
const stopOf = ({ item, slide }) => ({ slide, go: { item, slide: slide.id } });
/** @param {SpareSlide} one @param {SpareSlide} other */
const isSame = ({ go: one }, { go: other }) => one.item === other.item && one.slide === other.slide;

/** @template {SpeakerDocument} Document */
export class Position {
  /** @type {Document | null} */
  received = null;
  /** Every page, and one slide for each other item. @type {OutlineSlide[]} */
  outline = [];
  /** The slide that the clicker has reached without the server. @type {SpareSlide | null} */
  own = null;
  /** The server's slide and those after it, from when the two last agreed. @type {SpareSlide[]} */
  #near = [];
  /** Set if the screen was blanked or uncovered without the server. @type {boolean | null} */
  #blank = null;

  /** The document to draw. @returns {Document | null} */
  get shown() {
    const { received, own } = this;
    if (received === null) return null;
    const blank = this.#blank ?? received.blank;
    if (own === null || isSame(own, stopOf(received))) return { ...received, blank };
    const { slide, go } = own;
    const phase = slide.kind === "run" ? "run" : "shown";
    const isSameVote = go.item === received.item && slide.question?.id === received.slide.question?.id;
    const bare = { played_ms: 0, join: false, live: null, ...(isSameVote ? {} : { vote: null }) };
    return { ...received, ...bare, item: go.item, slide, phase, blank };
  }

  /** True on one of the lecturer's own pages. */
  get isOnPage() {
    return this.shown !== null && this.isPage(stopOf(this.shown));
  }

  /** @param {SpareSlide} stop */
  isPage(stop) {
    return this.outline.some((each) => each.is_page && isSame(each, stop));
  }

  /**
   * Take the server's document. If somebody else has moved the lecture, that's the newer position.
   * @param {Document} received @param {boolean} [isOurDoing] true if it may answer an earlier press of ours
   */
  receive(received, isOurDoing = false) {
    const hasMoved = this.received !== null && !isSame(stopOf(this.received), stopOf(received));
    [this.received, this.#blank] = [received, null];
    if (this.own === null || (hasMoved && !isOurDoing)) this.rejoin();
  }

  /** Return to the server's position. */
  rejoin() {
    this.own = null;
    if (this.received) this.#near = [stopOf(this.received), ...this.received.following];
  }

  /** Return the slide before or after this one, among those that are known. @param {string} action */
  neighbour(action) {
    const near = this.#near;
    const far = this.outline.filter(
      ({ go, is_page }) => is_page || near.every((each) => each.go.item !== go.item),
    );
    const path = [...far, ...near.filter((each) => !this.isPage(each))].sort((a, b) => a.go.item - b.go.item);
    const place = path.findIndex((each) => isSame(each, this.own ?? near[0]));
    if (place < 0) return undefined;
    return action === "back"
      ? path.slice(0, place).findLast(({ slide }) => slide.kind !== "run")
      : path[place + 1];
  }

  /** Return the pages of the PDF that was shown last or, in a lecture without one, the lecturer's own slides. */
  #numbered() {
    const pdfs = this.outline.filter(({ slide }) => slide.pdf);
    const last = pdfs.findLast(({ go }) => go.item <= (this.shown?.item ?? 0)) ?? pdfs[0];
    return this.outline.filter(
      ({ slide, is_page }) => is_page && slide.pdf?.digest === last?.slide.pdf?.digest,
    );
  }

  /** Return a page. If the lecture shows it twice, the current item's comes first. @param {number | "first" | "last"} number */
  page(number) {
    const pages = this.#numbered();
    if (typeof number === "string") return pages.at(number === "first" ? 0 : -1);
    const found = pages.filter(({ slide }, place) => (slide.pdf?.page ?? place + 1) === number);
    return found.find(({ go }) => go.item === this.shown?.item) ?? found.at(0);
  }

  /** Follow a press without the server. Return whether it changed anything. @param {string} action */
  press(action) {
    const { shown } = this;
    if (shown === null || shown.ended || !["next", "back", "ran", "blank"].includes(action)) return false;
    if (action === "blank" || (shown.blank && action !== "ran")) {
      this.#blank = !shown.blank;
      return true;
    }
    const stop = this.neighbour(action);
    this.own = stop ?? this.own;
    return stop !== undefined;
  }
}
