/** The table that shows how each line of an exercise was read, and lets the person correct that. */
import { make } from "../../core/dom.js";

const LINE_OPTIONS = { node: "Node", skip: "Skip" };
const ORDER_OPTIONS = { "index-first": "(index, term)", "term-first": "(term, index)" };
/** The same as in `server/observers/language/typed_logs.py`. */
const ORDER = "order";

/** @param {string} key @param {string} label @param {Record<string, string>} options @param {string | null} chosen */
function radios(key, label, options, chosen) {
  const buttons = Object.entries(options).map(([value, words]) =>
    make("label", make("input", { type: "radio", name: key, value, checked: value === chosen }), words),
  );
  return make("div", { role: "radiogroup", "aria-label": label }, ...buttons);
}

/** @param {TypedLine} line */
function contentOf({ text, note, node, name, terms }) {
  if (node === "") return [make("span.typed-text", text), make("span.hint", note)];
  const cells = terms.map((term) => make("span", `${term} `));
  return [
    make("span.typed-name", make("b", node), name && name !== node ? ` = ${name}` : ""),
    terms.length > 0 ? make("span.typed-terms", ...cells) : make("span.hint", "An empty log"),
    ...(note ? [make("span.hint", note)] : []),
  ];
}

/** @param {TypedLine} line */
function rowOf(line) {
  return make(
    "li",
    { className: line.choice ? "" : "unclear" },
    make("div.typed-line", ...contentOf(line)),
    radios(line.key, line.text, LINE_OPTIONS, line.choice),
  );
}

export class LogsTable {
  #hint = make("p.hint");
  #rows = make("ol");
  root = make("section.typed-table", make("h3", "How we read it"), this.#hint, this.#rows);
  #shown = "";

  /** @param {(key: string, value: string) => void} choose */
  constructor(choose) {
    this.root.addEventListener("input", (event) => {
      const { name, value } = /** @type {HTMLInputElement} */ (event.target);
      choose(name, value);
    });
  }

  /** @param {LogsPreview} preview @param {Record<string, string>} choices */
  show({ lines, asks_order }, choices) {
    const shown = JSON.stringify([lines, asks_order]);
    if (shown === this.#shown) return; // New rows would swallow a click that has begun.
    this.#shown = shown;
    const nodes = lines.filter(({ choice }) => choice === "node").length;
    this.#hint.textContent =
      lines.length === 0
        ? "Your rows will appear here."
        : `${nodes} ${nodes === 1 ? "node" : "nodes"}. If we got a line wrong, change it here.`;
    const rows = lines.map(rowOf);
    if (asks_order) {
      const order = radios(ORDER, "Each pair is", ORDER_OPTIONS, choices[ORDER]);
      const className = choices[ORDER] ? "" : "unclear";
      rows.unshift(make("li", { className }, make("div.typed-line", "Each pair is"), order));
    }
    const focused = this.#inputs.find((input) => input === document.activeElement);
    this.#rows.replaceChildren(...rows);
    this.#inputs.find(({ name, value }) => name === focused?.name && value === focused.value)?.focus();
  }

  get #inputs() {
    return [...this.#rows.querySelectorAll("input")];
  }

  /** Bring the first open question into sight. */
  ask() {
    /** @type {HTMLElement | null} */ (this.#rows.querySelector(".unclear input"))?.focus();
  }

  /** Bring the table into sight, if it's below the fields. */
  reveal() {
    this.root.scrollIntoView({ block: "nearest" });
  }
}
