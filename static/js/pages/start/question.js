/** Starts an interview question. */
import { QuestionPanel } from "../../interview/question/panel.js";
import { offerPictureInWords } from "../../lessons/picture-words.js";
import { addPanels, page } from "../page.js";

addPanels(new QuestionPanel(page));
offerPictureInWords(page);
