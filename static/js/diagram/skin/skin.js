/** The skins and the parts that draw them. The page loads them only for a run that `needsSkins`. */
import { loadStyles } from "../../core/dom.js";
import { offerSkins } from "../../core/vocabulary.js";
import { findSkin } from "./skins.js";

export { Actors } from "./actors.js";
export { Positions } from "./positions.js";

await loadStyles(new URL("../../../css/panels/skin.css", import.meta.url));

offerSkins(findSkin);
