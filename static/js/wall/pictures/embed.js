/** An embedded run in the wall's large print. It's scaled with its frame, so it looks the same at any size. */
import { byId } from "../../core/dom.js";
import { begin, handBackKeys, paintForPrint } from "../../links/embed.js";
import { LiveScene } from "./live.js";
import { makeSheet, ZOOM } from "./print.js";

/** The frame stands for a wall of at least this size. */
const WALL = { width: 1760, height: 900 };

const sheet = byId("main").appendChild(makeSheet());
const hasRun = Boolean(document.body.dataset.link || document.body.dataset.scenario);
const replay = () => [{ label: "Start over", run: () => void begin(scene) }];
/** @type {LiveScene} */
const scene = new LiveScene(
  sheet,
  "embed",
  hasRun ? replay : undefined,
  JSON.parse(document.body.dataset.figure ?? "null"),
);
function fit() {
  const frame = byId("main").getBoundingClientRect();
  const scale = Math.min(frame.width / WALL.width, frame.height / WALL.height);
  if (scale > 0) sheet.style.setProperty("--zoom", String(ZOOM * scale));
  scene.stage.redraw();
}
new ResizeObserver(fit).observe(byId("main"));
paintForPrint(scene.stage, fit);
handBackKeys();
void begin(scene);
