/**
 * Explains an answer: a card next to anything that represents an operation (a client's box, a log
 * cell or a message). It appears on hover and focus, and is the focused element's description for screen
 * readers.
 */
import { make } from "../../core/dom.js";
import { duration, EXACT, spelled } from "../../core/phrases.js";
import { awaitedWords, operationWords, positionWords, seconds, wordsOf } from "../../core/vocabulary.js";
import { meaningsOf } from "../../diagram/legend/marks.js";
import { numberedLabel } from "../../diagram/wording.js";

const SESSION_PROMISES = [
  "read_your_writes",
  "monotonic_reads",
  "monotonic_writes",
  "writes_follow_reads",
  "consistent_prefix",
  "bounded_staleness",
];
const SHOW_AFTER_MS = 120;
const HIDE_AFTER_MS = 220;

/**
 * Explain an operation's answer, sentence by sentence.
 * @param {ClusterState | null} state @param {Operation} operation
 * @param {Page["stage"]["look"]} [look] the stage's, if the state is the one on it @returns {string[]}
 */
export function provenance(state, operation, look) {
  const { client, kind, key, called_us, returned_us, outcome, node, attempts, lost_because } = operation;
  const who = state && look ? numberedLabel(state, look, client) : `Client ${client}`;
  const asked = `${who}, ${operationWords(operation)}, asked at ${seconds(state, called_us)}${attempts > 1 ? ` (${attempts} tries)` : ""}.`;
  if (outcome === "pending") return [asked, ...awaiting(operation, look ? state : null)];
  if (outcome === "unknown") return [asked, "No answer came: it may or may not have happened."];
  const at = returned_us === null ? "" : ` at ${seconds(state, returned_us)}`;
  if (outcome === "failed") return [asked, `Refused${node ? ` by ${node}` : ""}${at}.`];
  if (kind !== "read")
    return [
      asked,
      `${node ?? "The leader"} answered OK${at}.`,
      ...(lost_because ? [`LOST: ${lost_because}`] : []),
    ];
  const { result, version, stale, staleness } = operation;
  const found =
    result === null ? `nothing stored for ${spelled(key)}` : `${spelled(key)} = ${spelled(result)}`;
  const which =
    version > 0
      ? `, version ${version} (the ${wordsOf(state).entry} at ${positionWords(state, version)})`
      : ", before any write of it";
  return [
    asked,
    `Served by ${node ?? "a node"}${at}: ${found}${which}.`,
    ...(staleness ? [staleness] : stale === false ? ["Nothing newer had been acknowledged."] : []),
  ];
}

/** Explain why there is no answer yet, as far as the page can tell. @param {Operation} operation @param {ClusterState | null} state @returns {string[]} */
function awaiting(operation, state) {
  if (state === null) return ["No answer yet."];
  const { client, target } = operation;
  if (state.nodes[target]?.state === "dead") {
    const why =
      state.clients[client]?.knows[0] === target
        ? `Client ${client} still believes ${target} leads`
        : `Client ${client} asked ${target}`;
    return [
      `${why}, but ${target} is dead: no answer will come, and it gives up ${duration(Number(state.settings["operation-timeout"]), EXACT)} after it asked.`,
    ];
  }
  const missing = awaitedWords(state, operation);
  return [missing ? `No answer yet: ${target} is waiting to hear from ${missing}.` : "No answer yet."];
}

/** Set up the card, once per page. @param {Page} page */
export function explain(page) {
  started ??= new Provenance(page);
}

/** @type {Provenance | null} */
let started = null;

class Provenance {
  /** @type {Element | null} */
  #subject = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #asked = "";
  /** @type {Map<string, Finding[]>} */
  #findings = new Map();

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.card = make("div.provenance", { id: "provenance", hidden: true, role: "tooltip" });
    (document.querySelector("main") ?? document.body).append(this.card);
    document.addEventListener(
      "pointerover",
      (event) => event.pointerType !== "touch" && this.#point(event.target),
    );
    document.addEventListener("focusin", (event) => this.#point(event.target, true));
    document.addEventListener("focusout", () => this.#later(null, HIDE_AFTER_MS));
    document.addEventListener("pointerdown", () => this.#show(null));
    document.addEventListener("keydown", (event) => event.key === "Escape" && this.#show(null));
    page.store.subscribe(() => this.#subject !== null && this.#write());
    this.#point(document.activeElement, true);
  }

  /** @param {EventTarget | null} target @param {boolean} [isFocus] */
  #point(target, isFocus = false) {
    if (!(target instanceof Element) || this.card.contains(target)) return clearTimeout(this.#timer);
    const subject = target.closest("[data-operation]");
    const isTold = subject === null || this.#operation(subject) === undefined;
    if (isFocus) return this.#show(isTold ? null : subject); // It mustn't linger over the next control.
    this.#later(isTold ? null : subject, isTold ? HIDE_AFTER_MS : SHOW_AFTER_MS);
  }

  /** @param {Element | null} subject @param {number} afterMs */
  #later(subject, afterMs) {
    clearTimeout(this.#timer);
    // When the pointer leaves, go back to explaining the focused element.
    const next = () => subject ?? document.activeElement?.closest("[data-operation]:focus-visible") ?? null;
    this.#timer = setTimeout(() => this.#show(next()), afterMs);
  }

  /** @param {Element} subject */
  #operation(subject) {
    return this.page.store.state?.operations[subject.getAttribute("data-operation") ?? ""];
  }

  /** @param {Element | null} subject */
  #show(subject) {
    clearTimeout(this.#timer);
    if (this.#subject !== subject) this.#subject?.removeAttribute("aria-describedby");
    this.#subject = subject;
    this.card.hidden = subject === null;
    if (subject === null) return;
    if (subject.hasAttribute("tabindex")) subject.setAttribute("aria-describedby", this.card.id);
    this.#write();
    this.#place(subject);
    void this.#askSessions();
  }

  #write() {
    const { state } = this.page.store;
    const operation = this.#subject && this.#operation(this.#subject);
    if (!operation || state === null || !this.#subject?.isConnected) return this.#show(null);
    const marks = this.#subject.matches(".cell, .message") ? meaningsOf([this.#subject]) : [];
    const lines = [
      ...provenance(state, operation, this.page.stage.look),
      ...this.#broken(operation.id),
      ...marks,
    ];
    const said = lines.join("\n");
    if (this.card.dataset.said === said) return;
    this.card.dataset.said = said;
    this.card.classList.toggle("bad", operation.lost || operation.stale === true);
    this.card.replaceChildren(...lines.map((line) => make("p", line)));
  }

  /** Return the session guarantees that an operation broke, with a sentence for each. @param {number} id */
  #broken(id) {
    const verdicts = this.page.store.state?.verdicts ?? {};
    return SESSION_PROMISES.flatMap((promise) =>
      (this.#findings.get(promise) ?? [])
        .filter(({ operations }) => operations.includes(id))
        .map(({ says }) => `✗ ${verdicts[promise]?.title ?? promise}: ${says}`),
    );
  }

  /** Load the evidence for broken guarantees whenever the verdicts change. */
  async #askSessions() {
    const { state } = this.page.store;
    const broken = SESSION_PROMISES.filter((promise) => state?.verdicts[promise]?.held === false);
    const asked = `${this.page.store.start.seed} ${broken.map((promise) => promise + state?.verdicts[promise].says).join()}`;
    if (asked === this.#asked) return;
    this.#asked = asked;
    this.#findings.clear();
    for (const promise of broken) {
      const answer = await this.page.connection.evidence(promise);
      if (answer.ok) this.#findings.set(promise, answer.findings ?? []);
    }
    if (this.#subject === null) return;
    this.#write();
    if (this.#subject !== null) this.#place(this.#subject);
  }

  /** Place the card below its subject, or above if there is no room. Move it to the end of a line whose text it would cover. @param {Element} subject */
  #place(subject) {
    const box = subject.getBoundingClientRect();
    const { width, height } = this.card.getBoundingClientRect();
    const below = box.bottom + 8 + height <= innerHeight ? box.bottom + 8 : Math.max(8, box.top - height - 8);
    if (box.width > 2 * width) {
      this.card.style.left = `${box.right - width - 12}px`;
      this.card.style.top = `${Math.max(8, Math.min(innerHeight - height - 8, box.top - 4))}px`;
      return;
    }
    this.card.style.left = `${Math.max(8, Math.min(innerWidth - width - 8, box.left + Math.min(0, (box.width - width) / 2)))}px`;
    this.card.style.top = `${below}px`;
  }
}
