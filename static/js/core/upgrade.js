/** Brings a page up to date when its server has been upgraded: the old page can't load its other scripts any more. */
import { make, makeButton } from "./dom.js";
import { keptInTab } from "./kept.js";

const NOTICE_MS = 7000;
const tab = keptInTab("upgrade ");
let isOutdated = false;

/** Reload the page, or offer to if that would lose something. @param {{ version: string }} server */
export function followUpgrade({ version }) {
  if (isOutdated) return;
  isOutdated = true;
  // While workers of both versions run, a reload may bring the old page again.
  if (!isInUse() && tab.get("version") !== version && tab.set("version", version)) {
    tab.set("untold", "yes");
    return location.reload();
  }
  const reload = makeButton("Reload", () => location.reload(), { className: "as-link" });
  showNotice("The app has been updated. Parts of this page won’t work until you reload it. ", reload);
}

/** Say why the page has just reloaded itself, if it has. */
export function explainReload() {
  if (isOutdated || tab.get("untold") === null) return;
  tab.set("untold", null);
  const notice = showNotice("The app has been updated, so this page was reloaded.");
  setTimeout(() => notice.remove(), NOTICE_MS);
}

/** Return whether a reload would lose a frame's run, the full screen, or something typed or recorded. */
const isInUse = () =>
  parent !== window ||
  document.querySelector(":fullscreen, dialog[open], [data-interview]") !== null ||
  [...document.querySelectorAll("textarea")].some((each) => each.value !== each.defaultValue);

/** @param {(string | HTMLElement)[]} parts */
function showNotice(...parts) {
  const notice = make("div", { "data-tone": "info" }, make("p", ...parts));
  notice.append(makeButton("×", () => notice.remove(), { className: "", "aria-label": "Dismiss" }));
  document.getElementById("toasts")?.append(notice);
  return notice;
}
