/** A dialog that asks one question. */
import { make, makeButton, showDialog } from "./dom.js";

/**
 * Ask, and resolve to the words of the button that was pressed, or to "" if none was.
 * @param {string} title @param {string} says
 * @param {string[]} answers the first one has the focus, so it should be harmless @param {...Node} fields
 */
export async function choose(title, says, answers, ...fields) {
  const dialog = make("dialog.confirm", {
    "aria-labelledby": "confirm-title",
    "aria-describedby": "confirm-says",
  });
  const buttons = answers.map((words) => makeButton(words, () => dialog.close(words)));
  buttons.at(-1)?.classList.add("primary");
  dialog.append(
    make(
      "div",
      make("h2", { id: "confirm-title" }, title),
      make("p", { id: "confirm-says" }, says),
      ...fields,
      make("div.row.wrap", ...buttons),
    ),
  );
  dialog.addEventListener("keydown", (event) => event.stopPropagation()); // A wall would take it for a press.
  showDialog(dialog);
  await new Promise((resolve) => dialog.addEventListener("close", resolve));
  return dialog.returnValue;
}
