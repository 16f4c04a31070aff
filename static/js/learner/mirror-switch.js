/** The switch for the server's copy of this browser's work. */
import { confirmed } from "../core/choice.js";
import { byId, setText } from "../core/dom.js";
import { mirrorStatus, syncMirror } from "./mirror.js";

const box = /** @type {HTMLInputElement | null} */ (document.getElementById("mirror"));
const REMOVES =
  "This removes the server’s copy of your progress, lab code and drafts. This browser keeps its own, but can’t get them back if it clears its storage.";

function draw() {
  const { isOn, problem } = mirrorStatus();
  if (box === null) return;
  box.checked = isOn;
  setText(
    byId("mirror-says"),
    problem ||
      (isOn
        ? "If this browser clears them, the copy brings them back."
        : "The server has no copy, so save a file of what you want to keep."),
  );
}

box?.addEventListener("click", async (event) => {
  const isOn = box.checked;
  event.preventDefault(); // The box shows what the server has confirmed.
  if (!isOn && !(await confirmed("Remove the copy?", REMOVES, "Remove it"))) return;
  await syncMirror(); // The copy may have work from another port that isn't here yet.
  await syncMirror(isOn);
});
document.addEventListener("mirror:changed", draw);
draw();
