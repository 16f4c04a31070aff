/** Asks before a link from another site replaces the visitor's work. */
import { make, makeButton, showDialog } from "../core/dom.js";

/** A site of plain files has no server to tell it, and knows only the referrer. */
export const isOutsideLink = () =>
  "outsideLink" in document.body.dataset ||
  (document.referrer !== "" && !document.referrer.startsWith(`${location.origin}/`));

/** Resolve to whether the page's address may replace some work. @param {"run" | "draft"} noun @returns {Promise<boolean>} */
export async function mayReplace(noun) {
  if (!isOutsideLink()) return true;
  const dialog = make("dialog.confirm", {
    "aria-labelledby": "confirm-title",
    "aria-describedby": "confirm-says",
  });
  dialog.append(
    make(
      "div",
      make("h2", { id: "confirm-title" }, `Replace your ${noun}?`),
      make(
        "p",
        { id: "confirm-says" },
        `This link opens another ${noun} in place of the one you’ve been working on.`,
      ),
      make(
        "div.row.wrap",
        makeButton(`Keep my ${noun}`, () => dialog.close()),
        makeButton("Open the link", () => dialog.close("open"), { className: "button primary" }),
      ),
    ),
  );
  showDialog(dialog);
  await new Promise((resolve) => dialog.addEventListener("close", resolve));
  return dialog.returnValue === "open";
}
