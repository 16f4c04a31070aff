/** Starts a practice question. */
import { offerPictureInWords } from "../../lessons/picture-words.js";
import { practicePanel } from "../../lessons/practice.js";
import { addPanels, page } from "../page.js";

const Panel = await practicePanel();
addPanels(new Panel(page));
offerPictureInWords(page);
