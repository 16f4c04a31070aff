/** Starts a page of the built site. It gives `core/connection.js` a stand-in for the server, then runs the page's own script. */
import { make, saveFile } from "../core/dom.js";
import { arrive, elsewhere, isFromOutside, missingLecture } from "./arrival.js";
import { attach, engine } from "./engine.js";
import { ROOT, address, course, here, isEmbed } from "./here.js";
import { findSlides, openSocket } from "./opening.js";
import { isHandled, request } from "./requests.js";
import { showFailure } from "./status.js";

const TOO_OLD =
  "This browser is too old for parts of this page. It needs Safari or iOS 17.4, Firefox 125 or Chrome 120, or later.";

async function begin() {
  arrive();
  const isRecent = ["checkVisibility", "showPopover"].every((name) => name in document.body);
  for (const says of [missingLecture(), isRecent ? null : TOO_OLD])
    if (says !== null) document.body.prepend(make("p.banner", { role: "alert" }, says));
  globalThis.site = { address, request, openSocket, isCourse: course !== undefined };
  for (const kind of ["pointerdown", "click"]) addEventListener(kind, followLink, true);
  // The worker has let go of a page that comes back from the browser's history.
  addEventListener("pageshow", ({ persisted }) => persisted && engine.isWanted && location.reload());
  if (!isEmbed) attach();
  const problem = "vote" in document.body.dataset ? await findSlides() : null;
  if (problem !== null) return engine.failure || showFailure(problem);
  return here.program !== null && import(ROOT + here.program);
}

/**
 * Make two kinds of link work: an author's, which starts at the root, and one to a file that the engine makes.
 * @param {Event} event
 */
async function followLink(event) {
  const link = event.target instanceof Element ? event.target.closest("a") : null;
  const written = link?.getAttribute("href") ?? "";
  if (link && /^\/(?!\/)/.test(written)) link.href = address(written);
  const path = link?.href.startsWith(ROOT) ? link.href.slice(ROOT.length) : "";
  if (event.type !== "click" || !isHandled(path) || !link?.hasAttribute("download")) return;
  event.preventDefault();
  const response = await request(path);
  if (response.ok) saveFile(path.replace(/^.*\/|\?.*/g, ""), await response.blob());
}

document.documentElement.dataset.site = "";
const other = elsewhere();
if (other === null) void begin();
else {
  // The next page mustn't take this one for the visitor's own choice.
  if (isFromOutside) document.head.append(make("meta", { name: "referrer", content: "no-referrer" }));
  location.replace(other);
}
