/** Starts the playground. */
import { byId } from "../../core/dom.js";
import { openAddress } from "../../links/opening.js";
import { present } from "../../links/presenting.js";
import { Card } from "../../panels/card/card.js";
import { Controls } from "../../panels/controls/controls.js";
import { Costs } from "../../panels/pictures/costs.js";
import { addPanels, page } from "../page.js";

// The card comes after the controls, because it points at their buttons.
addPanels(new Controls(page), new Card(page), new Costs(page));
byId("present-run").addEventListener("click", () => present(page));

async function playEveryMode() {
  const { showEveryMode } = await import("../../panels/pictures/every-mode.js");
  await showEveryMode(page, ({ row }) =>
    page.say(`This is the run in ${row.name}. Undo brings back your own.`, "good"),
  );
}
byId("every-mode").addEventListener("click", playEveryMode);
const showsModes = new URLSearchParams(location.search).get("picture") === "modes";
void openAddress(page).then(() => {
  // A link that's refused stays in the address.
  if (showsModes && location.search === "") void playEveryMode();
});
