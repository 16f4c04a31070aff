/** Starts replay.html. */
import { addPanels, page } from "../page.js";
import { ReplayPanel } from "../replay.js";

addPanels(new ReplayPanel(page));
