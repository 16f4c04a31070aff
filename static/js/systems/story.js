/** The page of a story: the same failure on several systems, in step. */
import { makeCopyButton } from "../core/clipboard.js";
import { byId, make, makeButton, offerTheme, setText, upTo } from "../core/dom.js";
import { offerPalette } from "../header/palette-key.js";
import { timestamp } from "../core/phrases.js";
import { frameAt, showLabel } from "./film.js";
import { films, Player } from "./player.js";
import { Sketch } from "./sketch.js";
import { StoryTimeline } from "./timeline.js";

/** The part of the page that belongs to one system. */
class Take {
  /** @type {FilmFrame | null} */
  #frame = null;

  /** @param {FilmPanel} panel @param {number} number */
  constructor(panel, number) {
    this.panel = panel;
    this.root = document.querySelectorAll(".take")[number];
    this.cells = [...document.querySelectorAll(".fates tbody tr")[number].querySelectorAll("td")].slice(1);
    this.sketch = new Sketch(this.#part(".sketch"), draw);
    const settings = this.#part(".take-settings");
    settings.append(makeCopyButton("Copy", () => settings.dataset.text ?? ""));
    if (upTo("phone").matches) settings.removeAttribute("open");
  }

  /** Draw one moment. Return the verdict as a sentence if it's new. @param {number} timeUs */
  draw(timeUs) {
    this.sketch.draw(this.panel, timeUs);
    const [before, frame] = [this.#frame, frameAt(this.panel, timeUs)];
    if (frame === before) return "";
    this.#frame = frame;
    showLabel(this.#part(".take-verdict"), frame.verdict);
    setText(this.#part(".take-told b"), frame.answer);
    setText(this.#part(".take-told span"), frame.note);
    this.cells.forEach((cell, column) => showLabel(cell, frame.row[column]));
    const verdict = frame.verdict?.text;
    return verdict && verdict !== before?.verdict?.text ? `${this.panel.title}: ${verdict}. ` : "";
  }

  /** @param {string} selector */
  #part(selector) {
    return /** @type {HTMLElement} */ (this.root.querySelector(selector));
  }
}

const [film] = films;
const player = new Player(film, draw);
const timeline = new StoryTimeline(player);
const takes = film.panels.map((panel, number) => new Take(panel, number));
const moments = film.moments.map(({ name, at_us, rest_ms }) => {
  const button = makeButton(` ${name}`, () => player.seek(rest_ms), { className: "" });
  button.prepend(make("small", timestamp(at_us, 1)));
  return byId("moments").appendChild(button);
});

function draw() {
  const { timeUs, moment } = player;
  const news = takes.map((take) => take.draw(timeUs)).join("");
  if (news !== "") setText(byId("spoken"), news);
  timeline.draw(timeUs);
  setText(byId("clock"), timestamp(timeUs, 3));
  if (moments[moment].ariaCurrent !== null) return;
  moments.forEach((button, number) => (button.ariaCurrent = number === moment ? "step" : null));
  byId("moments").scrollLeft = moments[moment].offsetLeft;
}

offerTheme();
offerPalette();
const chosen = /** @type {HTMLElement} */ (document.querySelector(".systems-choices [aria-current]"));
chosen.parentElement?.scrollTo(chosen.offsetLeft - 40, 0);
player.begin();
