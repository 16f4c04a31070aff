/** *Your run* in the editor: a demo's slides as a list, with its start, its end and its questions. */
import { address } from "../core/connection.js";
import { make, makeButton } from "../core/dom.js";
import { post, reasonOf } from "./draft.js";

/** @import { Fields } from "./draft.js" */
/** @typedef {{ willChange(): void, changed(): void, showSlide(id: string): void }} Listener */
/** @typedef {{ id: string, premise: string, ask: string, options: { text: string, why?: string }[] }} Prediction */

const [ANSWER, END, START] = ["answer", "end slides", "start slides"];
/** The same as in `server/runs/run/scenario_reader.py`. */
const SENTENCE_CHARACTERS_MAX = 160;
const HINT = "Choose a step to reword it, or to ask the class before it.";
const NO_QUESTION =
  "There’s no fair question here: this step decides nothing, chance decides it, or another question is still open.";

const CHECKING = "Playing the run again, to see which answers don’t depend on chance…";

/** The changes that haven't reached their items yet. @type {Set<Promise<unknown>>} */
const pending = new Set();
addEventListener("beforeunload", (event) => pending.size > 0 && event.preventDefault());

/** @template T @param {Promise<T>} change */
function track(change) {
  pending.add(change);
  return change.finally(() => pending.delete(change));
}

/** Resolve once every run's item has what was typed and pressed. */
export const runsSaved = () => Promise.allSettled(pending);

/** @param {Record<string, unknown>} request */
const outlineOf = (request) => post("teach/demo.json", JSON.stringify(request));
/** @param {{ prediction: string }} stop @returns {Prediction} */
const predictionOf = ({ prediction }) => JSON.parse(prediction);

/** Return the item for a link from the playground. Throws an error whose message is for the visitor. @param {string} link @returns {Promise<Fields>} */
export const runItem = async (link) => ({ scenario_file: (await outlineOf({ link })).file });

/** Return the list for an item with a link or a scenario file. It writes to `fields`. @param {Fields} fields @param {Listener} listener */
export const runPanel = (fields, listener) => new RunPanel(fields, listener).root;

class RunPanel {
  root = make("section.run-panel");
  #says = make("p.fault", { role: "alert", hidden: true });
  /** @type {DemoOutline} */
  #outline = { ok: true, file: "", address: null, stops: [], offers: [] };
  /** The place of the stop whose controls are open. */
  #chosen = -1;
  /** The questions that each stop offers, by its line. @type {Map<number, DemoOffer[]>} */
  #offers = new Map();
  #saveCount = 0;
  #lastSave = Promise.resolve(false);

  /** @param {Fields} fields @param {Listener} listener */
  constructor(fields, listener) {
    this.fields = fields;
    this.listener = listener;
    void this.#open();
  }

  get #stops() {
    return this.#outline.stops;
  }

  /** The places of the first and the last stop that have a slide. */
  get #range() {
    const [start, end] = [START, END].map((mark) =>
      this.#stops.findIndex(({ marks }) => marks.includes(mark)),
    );
    return [Math.max(0, start), end > start ? end : this.#stops.length - 1];
  }

  async #open() {
    const { link, scenario_file: file } = this.fields;
    const outline = await outlineOf(link ? { link } : { file }).catch((problem) => this.#tell(problem));
    if (outline) this.#outline = outline;
    if (outline?.stops.length && outline.file === file) return this.#draw();
    const convert = async () => (await this.#save()) && this.#draw();
    const offer = outline?.stops.length ? [makeButton("Choose its slides and questions", convert)] : [];
    this.root.replaceChildren(...offer, this.#sourceField(), this.#says);
  }

  /** Return the field of an older link, or of a script that somebody wrote by hand. */
  #sourceField() {
    const name = "link" in this.fields ? "link" : "scenario_file";
    const input = make("textarea.source", { value: this.fields[name], spellcheck: false, rows: 12 });
    input.oninput = () => {
      this.fields[name] = input.value;
      this.listener.changed();
    };
    input.onchange = () => {
      this.#says.hidden = true;
      void this.#open();
    };
    const label = (input.ariaLabel = name === "link" ? "Link" : "Scenario file");
    return make("details", { open: !this.#says.hidden }, make("summary", label), input);
  }

  /** @param {unknown} problem */
  #tell(problem) {
    this.#says.textContent = problem instanceof Error ? reasonOf(problem) : String(problem);
    this.#says.hidden = false;
    this.#says.scrollIntoView({ block: "nearest" });
  }

  /** Have the server write the stops, and resolve to whether it did. It refuses a long queue, so keys share a request. */
  #save() {
    const number = ++this.#saveCount;
    return track((this.#lastSave = this.#lastSave.then(() => number === this.#saveCount && this.#write())));
  }

  async #write() {
    const request = { file: this.#outline.file, stops: this.#stops };
    const saved = await outlineOf(request).catch((problem) => this.#tell(problem));
    if (!saved) return false;
    this.#says.hidden = true;
    delete this.fields.link;
    this.fields.scenario_file = this.#outline.file = saved.file;
    this.listener.changed();
    return true;
  }

  /** Show a change of the stops, and then the slide that it's about. @param {string} slide @param {string} focus a selector */
  async #apply(slide, focus) {
    this.listener.willChange();
    this.#draw(focus);
    if (await this.#save()) this.listener.showSlide(slide);
  }

  /** @param {string} [focus] the selector of the element that gets the focus */
  #draw(focus) {
    const [first, last] = this.#range;
    const rows = this.#stops.flatMap((stop, place) => [
      ...(place === first ? [make("li.boundary", "Starts here")] : []),
      this.#row(stop, place),
      ...(place === last ? [make("li.boundary", "Ends here")] : []),
      ...(stop.prediction ? [this.#question(stop, place)] : []),
    ]);
    const { address: path } = this.#outline;
    const link = make("a", { href: address(path?.slice(1) ?? ""), hidden: !path }, "Open in the playground");
    this.root.replaceChildren(make("h3", "Your run"), make("p.hint", HINT), make("ol", ...rows), link);
    (this.root.querySelector(".chosen") ?? this.root).append(this.#says);
    const focused = /** @type {HTMLElement | null} */ (focus ? this.root.querySelector(focus) : null);
    focused?.focus();
    focused?.closest("li")?.scrollIntoView({ block: "nearest" });
  }

  /** Return the id of a stop's slide. @param {number} place */
  #slideOf(place) {
    const [first, last] = this.#range;
    return place <= first ? "run/start" : `run/${Math.min(place, last) - first}`;
  }

  /** @param {DemoStop} stop @param {number} place */
  #row(stop, place) {
    const [first, last] = this.#range;
    const row = make(place < first || place > last ? "li.unshown" : "li");
    if (place !== this.#chosen) {
      const choose = () => {
        this.#chosen = place;
        this.#says.hidden = true;
        this.#draw(".chosen textarea");
        this.listener.showSlide(this.#slideOf(place));
      };
      row.append(makeButton(stop.sentence || "(no words)", choose, { className: "sentence" }));
      return row;
    }
    const words = this.#textField("The slide’s words", stop.sentence, (text) => (stop.sentence = text));
    words.maxLength = SENTENCE_CHARACTERS_MAX;
    const canAsk = first < place && place <= last && !this.#stops[place - 1].prediction;
    /** @type {[boolean, string, () => unknown][]} */
    const actions = [
      [canAsk, "Ask before this", () => track(this.#ask(place - 1))],
      [place !== first && place < last, "Start here", () => this.#move(START, place)],
      [place !== last && place > first, "End here", () => this.#move(END, place)],
    ];
    const buttons = actions.flatMap(([isOffered, label, act]) => (isOffered ? makeButton(label, act) : []));
    row.classList.add("chosen");
    row.append(words, make("div.actions", ...buttons));
    return row;
  }

  /** Return a field whose text is saved as it's typed. An empty one keeps its last text. @param {string} label @param {string} value @param {(text: string) => void} write */
  #textField(label, value, write) {
    const input = make("textarea", { value, ariaLabel: label, rows: 2 });
    input.addEventListener("input", this.listener.willChange, { once: true });
    input.oninput = () => {
      if (!input.value.trim()) return;
      write(input.value);
      void this.#save();
    };
    return input;
  }

  /** @param {string} mark @param {number} place */
  #move(mark, place) {
    for (const stop of this.#stops) stop.marks = stop.marks.filter((each) => each !== mark);
    this.#stops[place].marks.push(mark);
    this.#offers.clear();
    return this.#apply(this.#slideOf(place), ".chosen textarea");
  }

  // --- questions ---

  /** Return the place of the stop that answers the question at another. @param {number} place */
  #answerPlace(place) {
    return this.#stops.findIndex(({ marks }, later) => later > place && marks.includes(ANSWER));
  }

  /** @param {DemoStop} stop */
  async #offersAt({ line }) {
    const request = { file: this.#outline.file, offers_at: line };
    const offers = this.#offers.get(line) ?? (await outlineOf(request)).offers;
    this.#offers.set(line, offers);
    return offers;
  }

  /** Ask the first question that a stop offers. @param {number} place */
  async #ask(place) {
    if (this.root.ariaBusy === "true") return;
    this.root.ariaBusy = "true";
    const status = make("p.hint", { role: "status" }, CHECKING);
    this.#says.before(status);
    const offers = await this.#offersAt(this.#stops[place]).catch((problem) => this.#tell(problem));
    status.remove();
    this.root.ariaBusy = "false";
    if (offers?.length === 0) this.#tell(NO_QUESTION);
    else if (offers) await this.#put(place, offers[0]);
  }

  /** Replace a stop's question, or remove it. @param {number} place @param {DemoOffer | null} offer */
  #put(place, offer) {
    const stop = this.#stops[place];
    const answered = stop.prediction ? this.#stops[this.#answerPlace(place)] : undefined;
    if (answered) answered.marks = answered.marks.filter((each) => each !== ANSWER);
    stop.prediction = offer?.prediction ?? "";
    this.#stops.find(({ line }) => line === offer?.answer_line)?.marks.push(ANSWER);
    // A question takes the steps up to its answer from the others.
    this.#offers = new Map([...this.#offers].filter(([line]) => line === stop.line));
    this.#chosen = offer ? -1 : place + 1;
    return offer
      ? this.#apply(`run/ask/${predictionOf(offer).id}`, `[data-line="${stop.line}"] select`)
      : this.#apply(this.#slideOf(place + 1), ".chosen textarea");
  }

  /** @param {DemoStop} stop @param {number} place */
  #question(stop, place) {
    const asked = predictionOf(stop);
    const [first, last] = this.#range;
    const isShown = place >= first && this.#answerPlace(place) <= last;
    const right = asked.options?.find((each) => "why" in each);
    /** @param {string} label @param {Record<string, any>} owner @param {string} name */
    const field = (label, owner, name) => {
      const write = (/** @type {string} */ text) => {
        owner[name] = text;
        stop.prediction = JSON.stringify(asked);
        if (name === "ask") select.selectedOptions[0].text = text;
      };
      return make("label.field", label, this.#textField(label, owner[name] ?? "", write));
    };
    const select = make("select", { ariaLabel: "The question" }, new Option(asked.ask, asked.id));
    const list = (/** @type {DemoOffer[]} */ offers) => {
      const others = offers.filter((each) => predictionOf(each).id !== asked.id);
      select.append(...others.map((each) => new Option(predictionOf(each).ask)));
      select.onchange = () => void this.#put(place, others[select.selectedIndex - 1]);
    };
    if (isShown) this.#offersAt(stop).then(list, () => {}); // Without them, the question still works.
    const card = make(
      isShown ? "li.class-question" : "li.class-question.unshown",
      { "data-line": stop.line },
      make(
        "div.actions",
        make("b", "Ask the class"),
        makeButton("Remove", () => this.#put(place, null), { ariaLabel: `Remove: ${asked.ask}` }),
      ),
      select,
      make("p", { hidden: !right || !isShown }, `The run’s answer: ${right?.text}.`),
      make(
        "p",
        { hidden: isShown },
        "It’s left out, because it isn’t answered between the start and the end.",
      ),
      make(
        "details",
        make("summary", "Reword it"),
        field("What the class knows", asked, "premise"),
        field("Question", asked, "ask"),
        ...(right ? [field("Reason", right, "why")] : []),
      ),
    );
    const show = () => isShown && this.listener.showSlide(`run/ask/${asked.id}`);
    card.addEventListener("click", ({ target }) => target instanceof HTMLButtonElement || show());
    return card;
  }
}
