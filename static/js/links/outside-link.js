/** Asks before a link from another site replaces the visitor's work. */
import { make, makeButton, showDialog } from "../core/dom.js";

/** The server says so, or else `site/arrival.js`. */
export const isOutsideLink = () => "outsideLink" in document.body.dataset;

/** Resolve to whether the page's address may replace some work. @param {"run" | "draft"} noun */
export async function mayReplace(noun) {
  const says = `This link opens another ${noun} in place of the one you’ve been working on.`;
  return !isOutsideLink() || mayOpen(`Replace your ${noun}?`, says, `Keep my ${noun}`);
}

/** Ask, and resolve to whether the link is to open. @param {string} title @param {string} says @param {string} keep the other button */
export async function mayOpen(title, says, keep) {
  const dialog = make("dialog.confirm", {
    "aria-labelledby": "confirm-title",
    "aria-describedby": "confirm-says",
  });
  dialog.append(
    make(
      "div",
      make("h2", { id: "confirm-title" }, title),
      make("p", { id: "confirm-says" }, says),
      make(
        "div.row.wrap",
        makeButton(keep, () => dialog.close()),
        makeButton("Open the link", () => dialog.close("open"), { className: "button primary" }),
      ),
    ),
  );
  dialog.addEventListener("keydown", (event) => event.stopPropagation()); // A wall would take it for a press.
  showDialog(dialog);
  await new Promise((resolve) => dialog.addEventListener("close", resolve));
  return dialog.returnValue === "open";
}
