/** Starts a lesson, a challenge or an outage. */
import { LessonPanel } from "../../lessons/lesson.js";
import { offerPictureInWords } from "../../lessons/picture-words.js";
import { addPanels, page } from "../page.js";

addPanels(new LessonPanel(page));
offerPictureInWords(page);
