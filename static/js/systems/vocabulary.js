/** The vocabulary map. Each column is the run of one system, and each row is a moment of that run. */
import { byId, offerTheme, setText } from "../core/dom.js";
import { offerPalette } from "../header/palette-key.js";
import { films, Player } from "./player.js";
import { Sketch } from "./sketch.js";

const table = /** @type {HTMLTableElement} */ (document.querySelector(".names table"));
const buttons = [...table.rows[0].querySelectorAll("button")];
const rows = [...table.tBodies[0].rows];
const player = new Player(films[0], draw);
const sketch = new Sketch(byId("sketch"), draw);

function draw() {
  const { film, moment, timeUs } = player;
  const [panel] = film.panels;
  sketch.draw(panel, timeUs);
  const column = films.indexOf(film);
  const current = rows[moment].cells[column + 1];
  if (current.ariaCurrent !== null) return;
  buttons.forEach((button, number) => (button.ariaPressed = String(number === column)));
  for (const cell of table.querySelectorAll("td")) {
    cell.classList.toggle("names-chosen", cell.cellIndex === current.cellIndex);
    cell.ariaCurrent = cell === current ? "true" : null;
  }
  setText(byId("idea"), `${panel.title} · ${rows[moment].cells[0].textContent}`);
  setText(byId("word"), current.textContent ?? "");
  setText(byId("note"), film.moments[moment].note);
  setText(byId("clock"), `${moment + 1} of ${rows.length}`);
  /** @type {HTMLAnchorElement} */ (byId("open")).search = panel.link;
}

/** @param {number} column @param {number} moment */
function choose(column, moment) {
  player.film = films[column];
  player.seek(player.film.moments[moment].rest_ms);
}

buttons.forEach((button, column) => button.addEventListener("click", () => choose(column, player.moment)));
rows.forEach((row, moment) => {
  row
    .querySelectorAll("td")
    .forEach((cell, column) => cell.addEventListener("click", () => choose(column, moment)));
});
offerTheme();
offerPalette();
player.begin();
