/** Starts an embedded cluster. */
import { EmbedPanel } from "../../links/embed.js";
import { addPanels, page } from "../page.js";

addPanels(new EmbedPanel(page));
