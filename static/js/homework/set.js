/**
 * The page on which a teacher sets homework. After `#change-` or `#again-`, its address names one to begin from.
 * `#lessons=a,b&title=…` begins from a lecture.
 */
import "../header/header.js";
import { confirmed } from "../core/choice.js";
import { byId, make, makeButton, setText } from "../core/dom.js";
import { drawPractice } from "../teach/practice-preview.js";
import { ask } from "./api.js";
import { previewParts, questionCount } from "./check-answers.js";
import { choicesOf, merged } from "./choices.js";
import { TIME_ZONE } from "./due.js";
import { chosen, drawOffered, field, fill, fillFromLecture, form, read } from "./form.js";
import { allOwn, forgetOwn, keepOwn, resultsLink } from "./own-list.js";
import { exactly, saying } from "./words.js";

const WORDS = {
  change: [
    "Change a homework",
    "Its links and every student’s code stay the same. If you take an item out, its answers are kept, and come back with it.",
  ],
  again: ["Set it again", "This makes a copy with new links and no students. Give its items new due times."],
};
const MERGED = "This form now has those changes and yours. Check it, and save again.";
const [, mode, code, secret] = location.hash.match(/^#(change|again)-(\w*)-?(\w*)/) ?? [];
/** The preview and the homework get the same questions. */
const seed = { check_seed: Math.floor(Math.random() * 1e9) };
/** The homework that's being changed, as it's stored. @type {HomeworkOutline | null} */
let stored = null;
/** The items of the newest preview, and how long its two forms take. */
let previewed = { items: "", minutes: 0 };

function drawTotal() {
  const items = chosen();
  const minutes = items.reduce((sum, each) => sum + Number(each.dataset.minutes), previewed.minutes);
  const says = `${exactly(items.length, "item")}, about ${exactly(minutes, "minute")}`;
  setText(byId("total"), items.length === 0 ? "Nothing is chosen yet." : says);
}

async function drawPreview() {
  const boxes = field("has_check").checked ? chosen() : [];
  const titles = new Map(boxes.map(({ value, dataset }) => [value, dataset.title ?? ""]));
  const items = [...titles.keys()];
  if (items.join() === previewed.items) return;
  const own = (previewed = { items: items.join(), minutes: 0 });
  if (items.length === 0) return byId("preview").replaceChildren();
  byId("preview").replaceChildren(make("p", "Choosing the questions…"));
  try {
    const preview = await ask("preview", { items, ...seed, ...(stored && { code, secret }) });
    own.minutes = 2 * questionCount(preview);
    if (own === previewed) byId("preview").replaceChildren(...previewParts(preview, titles));
    drawTotal();
  } catch (/** @type {any} */ { message }) {
    if (own === previewed) byId("preview").replaceChildren(make("p.problem", message));
  }
}

function previewPractice() {
  const kind = /** @type {HTMLSelectElement} */ (byId("practice-kind")).value;
  const numbers = /** @type {HTMLInputElement} */ (byId("practice-numbers"));
  const isShown = kind !== "" && numbers.reportValidity();
  byId("practice-preview").hidden = !isShown;
  if (isShown) drawPractice(byId("practice-preview"), { lesson: kind + numbers.value });
}

function draw() {
  byId("name-label").hidden = !field("asks_names").checked;
  drawOffered();
  void drawPreview();
  drawTotal();
}

function drawOwn() {
  const rows = allOwn().map((own) => {
    const forget = async () => {
      const says =
        "This browser forgets its secret link. Unless you’ve saved that, you can’t open its results again.";
      if (!(await confirmed(`Forget “${own.title}” here?`, says, "Forget it"))) return;
      forgetOwn(own.code);
      drawOwn();
      byId("homework-title").focus();
    };
    const about = { "aria-describedby": `own-${own.code}` };
    return make(
      "li",
      make("p", { id: `own-${own.code}` }, `${own.title} `, make("span.hint", own.code)),
      make("a", { href: resultsLink(own), ...about }, "Results"),
      makeButton("Forget here", forget, { className: "as-link", ...about }),
    );
  });
  byId("own-list").replaceChildren(...rows);
  byId("own").hidden = rows.length === 0 || mode !== undefined;
}

/** Fill the form from the homework in the address. @param {string[]} words */
async function open([title, lead]) {
  // After Back, a browser restores ticks by position, and the listed items would shift them to other boxes.
  form.autocomplete = "off";
  form.hidden = byId("form-title").hidden = true;
  document.title = `${title} · Follow the Leader`;
  setText(byId("homework-title"), title);
  setText(byId("lead"), lead);
  const { homework } = await ask("outline", { code, secret });
  if (mode === "change") {
    stored = homework;
    fill([...homework.items, ...homework.removed], choicesOf(homework));
    setText(byId("save"), "Save the changes");
  } else fill(homework.items, { ...choicesOf(homework), due: {} });
  Object.assign(byId("cancel"), { href: resultsLink({ code, secret }), hidden: false });
  form.hidden = false;
  draw();
}

async function create() {
  const { homework, secret } = await ask("create", { ...read(), ...seed });
  const own = { code: homework.code, secret, title: homework.title, expiresAt: homework.expires_at };
  location.assign(keepOwn(own) ? resultsLink(own) : resultsLink(own).replace("#", "?unkept#"));
}

/** @param {HomeworkOutline} base */
async function change(base) {
  try {
    await ask("change", { code, secret, edition: base.edition, choices: { ...read(), ...seed } });
    location.replace(resultsLink({ code, secret })); // Back would return to an outdated form.
  } catch (/** @type {any} */ problem) {
    if (problem.reason !== "changed") throw problem;
    const { homework } = await ask("outline", { code, secret });
    fill([...homework.items, ...homework.removed], merged(choicesOf(base), read(), choicesOf(homework)));
    stored = homework;
    throw new Error(`${problem.message} ${MERGED}`);
  }
}

// A browser can't point at a field that's folded away.
byId("practice-numbers").oninvalid = () =>
  byId("practice-numbers").closest("details")?.setAttribute("open", "");
byId("practice-kind").onchange = byId("practice-numbers").onchange = previewPractice;
form.oninput = draw;
form.onsubmit = saying("set-says", async () => {
  setText(byId("total"), "Running the simulator to measure the right answers…");
  await (stored ? change(stored) : create()).finally(draw);
});
// Following a link within the page would replace the secret in its address.
document.querySelector(".skip")?.addEventListener("click", (event) => {
  event.preventDefault();
  byId("homework-title").focus();
});
addEventListener("hashchange", () => location.reload());
addEventListener("pageshow", () => (draw(), drawOwn()));
setText(byId("time-zone"), TIME_ZONE);
if (location.hash.startsWith("#lessons=")) fillFromLecture(new URLSearchParams(location.hash.slice(1)));
draw();
drawOwn();
if (mode === "change" || mode === "again") saying("news", () => open(WORDS[mode]))();
