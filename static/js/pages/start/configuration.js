/** Starts the page that checks a configuration. */
import { ConfigurationPanel } from "../../systems/configuration.js";
import { addPanels, page } from "../page.js";

addPanels(new ConfigurationPanel(page));
