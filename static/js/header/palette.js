/**
 * The palette: one box that searches, and that takes commands on a page with a cluster. A refused command stays,
 * with the faulty word underlined and alternatives below. A page without the header's button, such as an embed,
 * has nowhere to lead to, so it only takes commands.
 */

import { isShortcut, make, makeButton, showDialog } from "../core/dom.js";

const ASK_AFTER_MS = 60;
/** A command that's pasted and sent within this time doesn't load the index. */
const LOAD_AFTER_MS = 300;
/** A screen reader hears the count once the typing pauses. */
const SPEAK_AFTER_MS = 500;
/** A node, a key or a number. After a command's word, it shows that the line isn't a search. The "a" in "a replica" doesn't. */
const ARGUMENT = /\s(?!a\s\S{4})\S(\s|$)|\s\d/;
const SEARCH_HINT = "Ask a question, or search the lessons, glossary, settings and manual.";
const NO_INDEX = "Couldn’t load the search: the server isn’t responding. Try again when it’s back.";
/** @type {string[]} what was sent, newest last */
const history = [];
/** The search, once it has loaded. @type {{ module: typeof import("../search/results.js"), finder: import("../search/finder.js").Finder } | null} */
let loaded = null;

/** @param {CommandTarget | undefined} cluster */
export function showPalette(cluster) {
  const open = document.querySelector("dialog.palette[open] input");
  if (open instanceof HTMLInputElement) return open.focus();
  showDialog(new Palette(cluster).dialog);
}

class Palette {
  #chosen = -1;
  #past = history.length;
  #hasFailed = false;
  #canSearch = document.getElementById("open-palette") !== null;
  /** The server's latest suggestions, and the line that they're for. @type {(Answer & { text: string }) | null} */
  #completion = null;
  /** @type {Findings | null} */
  #found = null;
  /** @type {Record<string, ReturnType<typeof setTimeout>>} */
  #timers = {};

  /** @param {CommandTarget | undefined} cluster */
  constructor(cluster) {
    this.cluster = cluster;
    const name = !cluster ? "Search" : this.#canSearch ? "Search or type a command" : "Type a command";
    const asCombobox = { role: "combobox", "aria-controls": "palette-list", "aria-expanded": "false" };
    this.input = make("input", {
      type: "text",
      placeholder: !cluster ? "split brain" : this.#canSearch ? "split brain, or write x 1" : "write x 1",
      spellcheck: false,
      autocomplete: "off",
      autocapitalize: "off",
      enterKeyHint: "go",
      "aria-label": name,
      ...(cluster ? asCombobox : { role: "searchbox" }),
    });
    this.submit = make("button.button.primary", { type: "submit" });
    const close = makeButton("×", () => this.dialog.close(), { "aria-label": "Close" });
    const form = make("form", this.input, this.submit, close);
    this.fault = make("div.fault", { hidden: true, role: "alert" });
    this.hint = make("p.hint");
    this.list = make("ul", { id: "palette-list", role: "listbox", "aria-label": "Suggestions" });
    this.commands = make("div", this.hint, this.list);
    this.count = make("p.hint.found-count");
    this.results = make("div.found");
    this.spoken = make("p.hidden", { role: "status" });
    const parts = [form, this.fault, this.count, this.commands, this.results, this.spoken];
    this.dialog = make("dialog.palette", { "aria-label": name }, make("div", {}, ...parts));
    this.input.addEventListener("input", () => this.#typed());
    this.input.addEventListener("keydown", (event) => this.#key(event));
    this.results.addEventListener("keydown", (event) => this.#keyInResults(event));
    // A link within this page doesn't replace it.
    this.results.addEventListener("click", (event) => {
      const isLink = event.target instanceof Element && event.target.closest("a") !== null;
      if (isLink && !(event.ctrlKey || event.metaKey || event.shiftKey)) this.dialog.close();
    });
    this.dialog.addEventListener("close", () => Object.values(this.#timers).forEach(clearTimeout));
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      void this.#go();
    });
    this.#search();
    void this.#complete();
    this.#later("load", cluster ? LOAD_AFTER_MS : 0, () => this.#load());
  }

  /** Do something later, instead of what was planned under this name. @param {string} name @param {number} ms @param {() => unknown} action */
  #later(name, ms, action) {
    clearTimeout(this.#timers[name]);
    this.#timers[name] = setTimeout(action, ms);
  }

  #typed() {
    this.fault.hidden = true;
    this.input.removeAttribute("aria-invalid");
    this.spoken.textContent = ""; // The same count is news again.
    this.#choose(-1);
    this.#search();
    this.#later("complete", ASK_AFTER_MS, () => this.#complete());
    if (this.#hasFailed) this.#later("load", LOAD_AFTER_MS, () => this.#load());
  }

  /** @param {string} text */
  #retype(text) {
    this.input.value = text;
    this.input.focus();
    this.#typed();
  }

  // --- searching ---

  async #load() {
    if (!this.#canSearch) return;
    try {
      const module = await import("../search/results.js");
      const finder = await module.loadFinder();
      loaded = { module, finder };
      if (!this.results.hasChildNodes()) this.#search();
    } catch {
      this.#hasFailed = true;
      clearTimeout(this.#timers.speak);
      this.count.textContent = this.spoken.textContent = NO_INDEX;
    }
  }

  #search() {
    const text = this.input.value.slice(0, 200); // Searching for a long paste would freeze the page.
    const shown = this.#canSearch && loaded?.module.search(loaded.finder, text, (term) => this.#retype(term));
    const { found = null, says = "", elements = [] } = shown || {};
    this.#found = found;
    this.count.textContent = says || (loaded === null && text.trim() !== "" ? "Searching…" : SEARCH_HINT);
    this.results.replaceChildren(...elements);
    this.#arrange();
  }

  /** True if the line is meant for the search. A valid command never is; "split brain" is, because it names something. */
  get #isSearch() {
    if (!this.cluster) return true;
    const { fit, completions = [] } = this.#completion ?? {};
    if (!this.#found?.entries.length || fit === undefined || fit === "whole") return false;
    return (
      fit === "none" || (this.#found.isNamed && completions.length === 0 && !ARGUMENT.test(this.input.value))
    );
  }

  /** Show the parts that fit the line: a command's suggestions, the results, or both. */
  #arrange() {
    const text = this.input.value.trim();
    const { fit = "none", completions = [] } = this.#completion ?? {};
    const isBegun = completions.some((word) => word.startsWith(text.toLowerCase()));
    const isCommand = fit !== "none" && !this.#isSearch;
    // "read replicas" may be meant either way.
    const isEither = Boolean(this.#found?.entries.length) && !ARGUMENT.test(text);
    this.commands.hidden = !this.cluster || (this.#canSearch && text !== "" && !isCommand && !isBegun);
    this.count.hidden = this.results.hidden = !this.#canSearch || (isCommand && !isEither);
    // The count stands above the list that it counts.
    (this.#found === null ? this.commands : this.results).before(this.count);
    this.submit.textContent = this.#isSearch ? "Open" : "Send";
    this.dialog.toggleAttribute("data-opens", this.#isSearch && !this.#found?.isWeak);
    this.count.toggleAttribute("data-weak", this.#found?.isWeak === true);
    if (this.cluster) this.input.ariaExpanded = String(this.#options.length > 0);
    this.#later("speak", SPEAK_AFTER_MS, () => {
      this.spoken.textContent = this.#found === null || this.count.hidden ? "" : this.count.textContent;
    });
  }

  /** @returns {HTMLElement[]} */
  get #stops() {
    return this.results.hidden ? [] : [...this.results.querySelectorAll(/** @type {"a"} */ ("a, button"))];
  }

  /** Move between results with the arrows. Typing goes on in the field. @param {KeyboardEvent} event */
  #keyInResults(event) {
    const stops = this.#stops;
    const place = stops.findIndex((each) => each === event.target);
    if (event.key === "ArrowDown" || event.key === "ArrowUp") {
      event.preventDefault();
      (event.key === "ArrowUp" ? (stops[place - 1] ?? this.input) : stops[place + 1])?.focus();
    } else if (/^(\S|Backspace)$/.test(event.key) && !isShortcut(event)) this.input.focus();
  }

  /** Send the line as a command, or else open its first result. One that isn't a good match only gets the focus. */
  async #go() {
    const text = this.input.value;
    if (text.trim() === "") return;
    /** @type {Answer | null} */
    let answer = null;
    if (this.cluster && !(this.#isSearch && this.#completion?.text === text)) {
      answer = await this.cluster.command(text.trim());
      if (answer.ok) {
        history.push(text.trim());
        return this.dialog.close();
      }
      await this.#complete();
    }
    if (this.#completion?.fit !== "whole") await this.#load();
    if (this.input.value !== text || !this.dialog.open) return;
    const first = this.results.querySelector(/** @type {"a"} */ ("ol a"));
    if (this.#isSearch && this.#found?.isWeak) first?.focus();
    else if (this.#isSearch) first?.click();
    else if (answer) this.#showFault(text, answer.error ?? { says: "The server refused this." });
  }

  // --- commands ---

  get #options() {
    return this.commands.hidden ? [] : [...this.list.children];
  }

  async #complete() {
    if (!this.cluster) return;
    const text = this.input.value;
    const answer = await this.cluster.complete(text);
    if (this.input.value !== text) return;
    this.#completion = { ...answer, text };
    // The fault already explains the refused line, so don't repeat it.
    this.hint.textContent = !this.fault.hidden
      ? ""
      : answer.ok
        ? (answer.hint ?? "")
        : (answer.error?.says ?? "");
    this.#choose(-1);
    this.list.replaceChildren(
      ...(answer.completions ?? []).slice(0, 40).map((word, position) => {
        const item = make(
          "li",
          { id: `completion-${position}`, role: "option", "aria-selected": "false" },
          word,
        );
        item.addEventListener("click", () => this.#take(word));
        return item;
      }),
    );
    this.#arrange();
  }

  /** Replace the current word with a suggestion. @param {string} word */
  #take(word) {
    this.#retype(`${this.input.value.replace(/\S*$/, "")}${word} `);
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    const options = this.#options;
    const isInHistory = this.input.value === "" || this.#past < history.length;
    if (event.key === "Tab" && options.length > 0 && !event.shiftKey && this.input.value !== "")
      this.#take(options[Math.max(0, this.#chosen)].textContent ?? "");
    else if (event.key === "ArrowUp" && isInHistory && history.length > 0 && this.#chosen < 0) {
      this.#past = Math.max(0, this.#past - 1);
      this.#retype(history[this.#past]);
    } else if (event.key === "ArrowDown" && this.#chosen >= options.length - 1 && this.#stops.length > 0) {
      this.#choose(-1);
      this.#stops[0].focus();
    } else if (event.key === "ArrowDown" || event.key === "ArrowUp")
      this.#choose(this.#chosen + (event.key === "ArrowDown" ? 1 : -1));
    else if (event.key === "Enter" && options[this.#chosen])
      this.#take(options[this.#chosen].textContent ?? "");
    else return;
    event.preventDefault();
  }

  /** @param {number} position */
  #choose(position) {
    const options = this.#options;
    this.list.children[this.#chosen]?.setAttribute("aria-selected", "false");
    this.#chosen = Math.max(-1, Math.min(options.length - 1, position));
    const option = options[this.#chosen];
    option?.setAttribute("aria-selected", "true");
    option?.scrollIntoView({ block: "nearest" });
    if (option) this.input.setAttribute("aria-activedescendant", option.id);
    else this.input.removeAttribute("aria-activedescendant");
  }

  /** Return the alternatives that are valid in this run, likeliest first. Missing nodes are left out. @param {string} text @param {string[]} fits */
  #best(text, fits) {
    return fits.filter(
      (word) => !/^[A-I]$/.test(word) || this.cluster?.hasNode(word) || /^\s*add\b/i.test(text),
    );
  }

  /** @param {string} text @param {Refusal} refusal */
  #showFault(text, { says, word, at, fits }) {
    this.fault.hidden = false;
    this.hint.textContent = "";
    this.input.setAttribute("aria-invalid", "true");
    const start = at ?? (word ? text.indexOf(word) : -1);
    const end = start + (word?.length ?? 0);
    const line =
      start < 0 ? [text] : [text.slice(0, start), make("u", text.slice(start, end) || " "), text.slice(end)];
    this.fault.replaceChildren(make("code", ...line), make("p", says));
    const fitting = this.#best(text, fits ?? []).slice(0, 12);
    if (fitting.length === 0) return;
    const buttons = fitting.map((candidate) =>
      makeButton(candidate, () =>
        this.#retype(start < 0 ? text : text.slice(0, start) + candidate + text.slice(end)),
      ),
    );
    this.fault.append(make("p.fits", "Try: ", ...buttons));
  }
}
