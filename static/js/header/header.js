/** The header and the announcements of pages that don't use `page.js`. */
import { startAnnouncer } from "../core/announcer.js";
import { offerTheme } from "../core/dom.js";
import { offerPalette } from "./palette-key.js";

offerTheme();
offerPalette();
startAnnouncer();
