/** A real system's settings by their real names, and the configuration files that they amount to. */
import { makeCopyButton } from "../../core/clipboard.js";
import { block, byId, LOCKED, make, setText } from "../../core/dom.js";
import { CALM } from "../../core/store.js";

/** How many parameters stand in the setup row. A preset lists the most important ones first. */
const MAIN_COUNT = 2;

/** @param {string} value */
const shown = (value) => value || "'' (empty)";

export class Parameters {
  #drawn = "";

  /** @param {Page} page @param {Preset} preset */
  constructor(page, preset) {
    this.page = page;
    this.scope = make("select", { id: "scope", "aria-label": "Nodes to configure" });
    this.scope.onchange = () => this.change();
    this.scope.hidden = !preset.parameters.some(({ per_node }) => per_node);
    this.fields = preset.parameters.map((parameter) => this.#makeField(parameter));
    this.summary = make("summary");
    this.more = make("details", this.summary);
    this.text = make("pre", { tabIndex: 0, role: "group", "aria-label": "Configuration" });
    this.element = make(
      "div.group.parameters",
      make("div.heading", make("h2", preset.title), this.scope),
      this.more,
    );
    this.more.append(
      make("div"),
      this.text,
      makeCopyButton("Copy the configuration", () => this.text.textContent ?? ""),
    );
  }

  /** @param {PresetParameter} parameter */
  #makeField(parameter) {
    const { name, kind, unit, says, source, examples, is_fixed } = parameter;
    const id = `parameter-${name}`;
    const input =
      kind === "amount" || kind === "size"
        ? make("input", { id, spellcheck: false, autocomplete: "off", maxLength: 20 })
        : make("select", { id }, ...examples.map((value) => new Option(shown(value), value)));
    input.setAttribute("aria-describedby", `${id}-says`);
    input.addEventListener("change", () => void this.#set(parameter, input.value.trim()));
    const usual = `default ${shown(parameter.default)}${unit && /\d$/.test(parameter.default) ? `\u00a0${unit}` : ""}`;
    const exceptions = make("p.exceptions");
    const element = make(
      "div.parameter",
      make("label", { htmlFor: id, title: `${says} (${source})` }, name),
      make("div", input, make("small", usual)),
      exceptions,
      make("p", { id: `${id}-says` }, says, is_fixed ? " Changing it starts a new run." : ""),
    );
    return { parameter, element, input, exceptions, value: /** @type {string | null} */ (null) };
  }

  /** @param {PresetParameter} parameter @param {string} value */
  async #set({ name, per_node, is_fixed }, value) {
    const { page, scope } = this;
    const { seed, settings } = page.store.start;
    const where = per_node && scope.value !== "all" ? ` on ${scope.value}` : "";
    // A tool's settings go when the tool does.
    const kept = Object.entries(settings).filter(
      ([other]) => !this.fields.some(({ parameter }) => parameter.name === other && parameter.needs === name),
    );
    if (is_fixed)
      await page.restart({ scenario: CALM, seed, settings: { ...Object.fromEntries(kept), [name]: value } });
    else await page.send(`set ${name} ${/^\w+$/.test(value) ? value : `"${value}"`}${where}`);
    // After a refusal, the field returns to the value that's in force.
    for (const field of this.fields) if (field.parameter.name === name) field.value = null;
    this.#drawn = "";
    this.change();
  }

  change() {
    const { page, scope } = this;
    const { whole: state, lesson } = page.store;
    // The setup row has no room to say that it configures one node only.
    if (byId("settings").hidden) scope.value = "all";
    const all = state?.run.configuration;
    if (!state || !all) return;
    const offered = this.fields.filter(
      ({ parameter: { name, examples, is_fixed, needs } }) =>
        (needs === name || all.all.values[needs] !== "off") &&
        !(is_fixed && lesson) &&
        examples.some((value) => page.offers(`set ${name} ${value}`)),
    );
    // A tool that manages replication has its own setting for it, which then comes first.
    offered.sort((a, b) => Number(b.parameter.is_main) - Number(a.parameter.is_main));
    const scopes = ["all", ...Object.keys(state.nodes)];
    const drawn = JSON.stringify([all, scopes, scope.value, offered.map(({ input }) => input.id)]);
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    if ([...scope.options].map(({ value }) => value).join() !== scopes.join())
      scope.replaceChildren(
        ...scopes.map((name) => new Option(`on ${name === "all" ? "all nodes" : name}`, name)),
      );
    const { values, text } = all[scope.value] ?? all.all;
    for (const field of this.fields) {
      const { input, parameter } = field;
      const value = values[parameter.name] ?? "";
      if (input instanceof HTMLSelectElement && ![...input.options].some((option) => option.value === value))
        input.add(new Option(shown(value), value));
      // Once a tool manages replication, the system's own setting no longer says whether it's synchronous.
      const meanings = field === offered[0] ? parameter.meanings : {};
      for (const option of input.querySelectorAll("option")) {
        const meaning = meanings[option.value] ?? meanings["*"];
        // After its meaning, a single letter would look like a word that's cut off.
        const written = /^[a-z]$/.test(option.value) ? "" : `: ${option.value || "empty"}`;
        setText(option, meaning ? meaning + written : shown(option.value));
      }
      if (value !== field.value) input.value = field.value = value;
      input.disabled = scope.value !== "all" && !parameter.per_node;
      block(input, page.allows(`set ${parameter.name} ${value}`) ? "" : LOCKED);
      field.element.classList.toggle("changed", value !== parameter.initial);
      const others = Object.entries(scope.value === "all" ? all : {}).flatMap(([node, own]) =>
        own.values[parameter.name] === value ? [] : `On ${node}: ${shown(own.values[parameter.name] ?? "")}`,
      );
      setText(field.exceptions, others.join(" · "));
    }
    const rest = offered.slice(MAIN_COUNT);
    arrange(byId("main-parameters"), offered.slice(0, MAIN_COUNT));
    arrange(this.more.children[1], rest);
    const changed = rest.filter(({ value, parameter }) => value !== parameter.initial).length;
    const more = `${rest.length} more settings${changed > 0 ? ` (${changed} changed)` : ""}, and the config file`;
    setText(this.summary, rest.length > 0 ? more : "The config file");
    setText(this.text, text);
  }
}

/**
 * Put fields into their place, unless they're there: moving one would take its focus.
 * @param {Element} host @param {{ element: Element }[]} fields
 */
function arrange(host, fields) {
  const elements = fields.map(({ element }) => element);
  if (elements.length !== host.childElementCount || elements.some((each) => each.parentElement !== host))
    host.replaceChildren(...elements);
}
