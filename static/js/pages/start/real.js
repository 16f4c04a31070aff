/** Starts the page of real servers. */
import { addPanels, page } from "../page.js";
import { RealPanel } from "../real/real.js";

addPanels(new RealPanel(page));
