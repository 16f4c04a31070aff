/** A dialog that asks one question. */
import { make, makeButton, showDialog } from "./dom.js";

/** A double tap or a bouncing clicker is over within this time. */
const SECOND_PRESS_MS = 600;

/**
 * Ask, and resolve to the words of the button that was pressed, or to "" if none was.
 * @param {string} title @param {string} says
 * @param {string[]} answers the first one has the focus, so it should be harmless @param {...Node} fields
 */
export function choose(title, says, answers, ...fields) {
  const { buttons, answer } = ask(title, says, answers, fields);
  buttons.at(-1)?.classList.add("primary");
  return answer;
}

/**
 * Ask before something is destroyed, and resolve to whether the person agrees. The press that opened the dialog
 * can't agree by coming twice: the focus is on `keep`, and the other button takes no press for a moment.
 * @param {string} title @param {string} says names what will go
 * @param {string} act the words on the button that agrees @param {string} [keep]
 */
export async function confirmed(title, says, act, keep = "Cancel") {
  const { buttons, answer } = ask(title, says, [keep, act], []);
  buttons[1].classList.add("kill");
  buttons[1].disabled = true;
  setTimeout(() => (buttons[1].disabled = false), SECOND_PRESS_MS);
  return (await answer) === act;
}

/** @param {string} title @param {string} says @param {string[]} answers @param {Node[]} fields */
function ask(title, says, answers, fields) {
  const dialog = make("dialog.confirm", {
    "aria-labelledby": "confirm-title",
    "aria-describedby": "confirm-says",
  });
  // A person can set the double click's interval to be longer than any wait of ours.
  const buttons = answers.map((words) =>
    makeButton(words, ({ detail }) => detail < 2 && dialog.close(words)),
  );
  dialog.append(
    make(
      "div",
      make("h2", { id: "confirm-title" }, title),
      make("p", { id: "confirm-says" }, says),
      ...fields,
      make("div.row.wrap", ...buttons),
    ),
  );
  dialog.addEventListener("keydown", (event) => {
    event.stopPropagation(); // A wall would take it for a press.
    if (event.key === "PageDown" || event.key === "PageUp") dialog.close(); // A clicker has no Escape.
  });
  // The second half of a double click outside would select the title, and take the focus.
  dialog.addEventListener("mousedown", (event) => event.target === dialog && event.preventDefault());
  showDialog(dialog);
  /** @type {Promise<string>} */
  const answer = new Promise((resolve) =>
    dialog.addEventListener("close", () => resolve(dialog.returnValue)),
  );
  return { buttons, answer };
}
