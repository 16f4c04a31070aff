// @ts-check
/** What the page only loads for a run that `needsSkins`: the skins, and the parts that draw them. */
import { loadStyles } from "../../core/dom.js";
import { offerSkins } from "../../core/store.js";
import { findSkin } from "./skins.js";

export { Actors } from "./actors.js";
export { Positions } from "./positions.js";

await loadStyles(new URL("../../../css/skin.css", import.meta.url));

offerSkins(findSkin);
