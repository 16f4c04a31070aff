// @ts-check
/** The header of pages that don't use `page.js`. */
import { offerTheme } from "../core/dom.js";

offerTheme();
// On a phone, the navigation is wider than the window.
document.querySelector(".top nav [aria-current]")?.scrollIntoView({ block: "nearest", inline: "center" });
