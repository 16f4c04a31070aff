/** The lesson panel for practice questions. It adds the streak, *Why?* and the way to another question. */
import { address, request } from "../core/connection.js";
import { byId, make, makeButton, setText } from "../core/dom.js";
import { masteryOf, nextNumber, noteAnswer } from "../learner/mastery.js";
import { load, update } from "../learner/progress.js";
import { writeProse } from "../wall/prose.js";
import { LessonPanel } from "./lesson.js";
import { reveal } from "./reveal.js";

const { practice: kind = "", explained = "[]", hardCase = "", numbersMax } = document.body.dataset;
/** False in a homework or a frame, which keep to the questions that they were given. */
const isOwnPage = numbersMax !== undefined;
const BUSY = "Couldn’t find the cause right now. Ask again in a moment.";
/** The tags and attributes of `templates/lesson_steps.html`, besides those of prose. */
const KEPT = "section div span label input button h2 id class role type name hidden tabindex".split(" ");

/** @param {string} step such as `q17` */
const numberOf = (step) => Number(step.slice(1));
/** @param {number} after @param {number[]} [hardNumbers] */
const unanswered = (after, hardNumbers) => nextNumber(load(), kind, after, Number(numbersMax), hardNumbers);

class PracticePanel extends LessonPanel {
  remembersSteps = false;
  #streak = make("p.streak", { role: "status" });
  #needs = make("p.hint.needs", { role: "status" });
  #causes = make("div.prose.causes", { role: "status" });
  #after = make(
    "div.after-practice",
    this.#streak,
    makeButton("Why?", () => void this.#explain()),
    this.#needs,
    this.#causes,
  );

  /** Answer *Why?* below the verdict: on a phone, a plain lesson has no dock. */
  async #explain() {
    const { connection, store } = this.page;
    const waiting = make("p", "Playing the run again to find the cause…");
    this.#causes.replaceChildren(waiting);
    const [told, sequence] = [/** @type {string[]} */ ([]), await this.#truncation()];
    for (const operation of JSON.parse(explained)) {
      const cause = await connection.cause?.(sequence, operation ?? undefined, Math.round(store.shownUs));
      told.push(!cause ? BUSY : "error" in cause ? cause.error.says : cause.says);
    }
    waiting.replaceWith(...[...new Set(told)].map((says) => make("p", says)));
    reveal(this.#causes);
  }

  /** Return the event in which the log that proves the verdict lost entries, if there is one. */
  async #truncation() {
    const { store } = this.page;
    const [place, node] = store.lesson?.questions[this.current.id].proof?.split(":") ?? [];
    if (place !== "log") return null;
    await this.page.recall();
    const found = store.steps.find(
      ({ name, patches }) => name === "log.truncated" && patches.some(([, path]) => path.includes(node)),
    );
    return found?.sequence ?? null;
  }

  get #leadsToAnother() {
    return isOwnPage && this.current.place === this.steps.length - 1;
  }

  async next() {
    if (this.#leadsToAnother)
      location.search = `n=${unanswered(numberOf(this.current.id), this.plan.hard_numbers)}`;
    else await super.next();
  }

  /** @param {string} query @param {boolean} isMove */
  showAddress(query, isMove) {
    if (this.steps.length > 1) super.showAddress(query, isMove);
  }

  /** @param {LessonState} lesson */
  drawMore({ step, questions, playing, has_played }) {
    const { answer, open, result } = questions[step];
    const question = this.questions.get(step)?.root;
    if (answer !== null && !open) {
      const text = question?.querySelector(`[data-option="${answer}"] .text`)?.textContent ?? "";
      const given = { answer: String(answer), text, hard: this.plan.hard_numbers.includes(numberOf(step)) };
      update((progress) => noteAnswer(progress, kind, numberOf(step), given, result?.correct, Date.now()));
    }
    const isMoved = this.#after.previousElementSibling !== question;
    if (isMoved) question?.after(this.#after);
    if (isMoved || playing !== null) this.#causes.replaceChildren();
    this.#after.hidden = result === null || playing !== null || !has_played;
    const mastery = result === null ? null : masteryOf(load(), kind, hardCase);
    setText(this.#streak, mastery?.says ?? "");
    // A homework or a frame has no further question to offer.
    setText(this.#needs, isOwnPage ? (mastery?.needs ?? "") : "");
    // Exploring would show the answer.
    for (const id of ["explore", "restore"]) byId(id).classList.toggle("locked-away", result === null);
    if (this.#leadsToAnother) setText(byId("go-on"), "Another one like this →");
    const place = this.steps.length > 1 ? ` (${this.current.place + 1} of ${this.steps.length})` : "";
    if (isOwnPage) setText(byId("lesson-place"), `Question ${numberOf(step)}${place} · `);
  }
}

/** Return the panel's class once the page has its questions. If it won't get any, that never happens. */
export async function practicePanel() {
  if (isOwnPage && !(await openAddress())) await new Promise(() => {});
  return PracticePanel;
}

/** Show the questions that the address names, or else the learner's next. Returns whether they're on this page. */
async function openAddress() {
  const asked = new URLSearchParams(location.search).get("n");
  const query = `?${new URLSearchParams({ n: asked || String(unanswered(0)) })}`;
  const making = document.getElementById("making");
  if (!asked && !making && query !== "?n=1") {
    location.replace(query);
    return false;
  }
  if (!asked) history.replaceState(null, "", query);
  byId("to-present").setAttribute("href", `${query}&present`);
  byId("to-print").setAttribute("href", address(`practice/${kind}/print${query}`));
  return making === null || fill(making, query);
}

/** Have a site's engine make the questions, or else say why not. @param {HTMLElement} making @param {string} query */
async function fill(making, query) {
  const response = await request(`practice/${kind}/steps.json${query}`);
  const answer = await response.json();
  if (!answer.ok) {
    setText(making, answer.error.says);
    return false;
  }
  const { html, lesson, revision, plan } = answer;
  const steps = make("div");
  writeProse(steps, html.replace(/<!--.*?-->/g, ""), [
    ...KEPT,
    ...(html.match(/\b(data|aria)-[a-z-]+/g) ?? []),
  ]);
  making.replaceWith(...steps.children);
  const step = new URLSearchParams(location.search).get("step") ?? "";
  Object.assign(byId("lesson").dataset, { lesson, revision, step, plan: JSON.stringify(plan) });
  return true;
}
