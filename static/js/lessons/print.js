// @ts-check
/** The handout, with or without answers, and a button that prints it. */
import { request } from "../core/connection.js";
import "./theme.js";

const sheet = /** @type {HTMLElement} */ (document.getElementById("main"));
const answers = /** @type {HTMLInputElement | null} */ (document.getElementById("answers"));
const says = document.getElementById("answers-says");
let isThere = sheet.dataset.answers === "yes";

/** Ask the server to run the experiments, and replace each step with its measured version. */
async function fetchAnswers() {
  const withAnswers = new URL(location.href);
  withAnswers.searchParams.set("answers", "");
  const response = await request(withAnswers.href);
  if (!response.ok) throw new Error(response.statusText);
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  const steps = page.querySelectorAll(".sheet-step");
  sheet
    .querySelectorAll(".sheet-step")
    .forEach((step, place) => steps[place] && step.replaceWith(steps[place]));
  isThere = true;
}

answers?.addEventListener("change", async () => {
  let told = "";
  if (answers.checked && !isThere) {
    if (says) says.textContent = "Running the experiments…";
    await fetchAnswers().catch(() => {
      told = "Couldn’t load the results. Try again.";
    });
  }
  if (says) says.textContent = told;
  sheet.dataset.answers = answers.checked ? "yes" : "no";
});

document.getElementById("print")?.addEventListener("click", () => window.print());
