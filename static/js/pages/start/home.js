/** Starts the home page. */
import { HomeTour } from "../home.js";
import { addPanels, page } from "../page.js";

addPanels(new HomeTour(page));
