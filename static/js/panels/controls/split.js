/** The options of *Split network*: who is cut off. They're sent as one command, because challenges count those. */
import { block, byId, LOCKED, make, makeButton, setText } from "../../core/dom.js";
import { capital } from "../../core/phrases.js";
import { clientLabel, clientsShown } from "../../diagram/wording.js";
import { partitionCommands } from "../menus/node-actions.js";

/** The side of a client that reaches everyone. The others are 0, which is cut off, and 1. */
const BOTH = 2;

/** Open the chooser over the row of a button. @param {Page} page @param {HTMLElement} button */
export function chooseSides(page, button) {
  const { whole } = page.store;
  if (whole !== null && document.querySelector(".sides") === null) new Chooser(page, button, whole);
}

/** Return everyone who can take a side. @param {ClusterState} state @param {Page} page */
const membersOf = (state, { stage }) => [
  ...Object.keys(state.nodes),
  ...state.others,
  ...clientsShown(state, stage.look),
];

/** Return the side that a member is on. Without a split, nobody is cut off. @param {ClusterState} state @param {string} id */
function sideOf({ groups, clients }, id) {
  const side = groups?.findIndex((group) => group.includes(id)) ?? -1;
  if (side < 0 && id in clients) return BOTH;
  return side === 0 ? 0 : 1;
}

class Chooser {
  /** @type {Map<string, number>} each member's side */
  #sides;
  /** @type {Map<string, HTMLButtonElement | HTMLSelectElement>} */
  #controls;
  #listening = new AbortController();

  /** @param {Page} page @param {HTMLElement} button @param {ClusterState} state */
  constructor(page, button, state) {
    this.page = page;
    this.button = button;
    this.state = state;
    const members = membersOf(state, page);
    this.#sides = new Map(members.map((id) => [id, sideOf(state, id)]));
    this.#controls = new Map(members.map((id) => [id, this.#makeControl(id)]));
    const controls = [...this.#controls];
    this.confirm = makeButton("Split", () => this.#split(), { className: "button primary" });
    this.root = make(
      "div.sides",
      { popover: "manual", role: "dialog", "aria-label": "Choose the sides" },
      make(
        "div",
        { role: "group", "aria-label": "Cut off" },
        "Cut off",
        ...controls.flatMap(([id, control]) => (id in state.clients ? [] : control)),
      ),
      ...controls.flatMap(([id, control]) =>
        id in state.clients
          ? make("label", `${clientLabel(state, page.stage.look, id)} can reach`, control)
          : [],
      ),
      make(
        "div.answers",
        this.confirm,
        makeButton("Cancel", () => this.#close()),
      ),
    );
    byId("verbs").append(this.root);
    this.root.parentElement?.classList.add("with-sides");
    this.root.showPopover();
    this.#listen();
    this.#draw();
    this.#place();
    this.#controls.get(members[0])?.focus();
  }

  /** @param {string} id */
  #makeControl(id) {
    if (!(id in this.state.clients))
      return makeButton(capital(id), () => this.#move(id, this.#sides.get(id) === 0 ? 1 : 0));
    const select = make("select", ...[BOTH, 0, 1].map((side) => make("option", { value: side })));
    select.addEventListener("change", () => this.#move(id, Number(select.value)));
    return select;
  }

  #listen() {
    const { page, root } = this;
    const options = { signal: this.#listening.signal, capture: true };
    for (const kind of ["resize", "scroll"]) addEventListener(kind, () => this.#place(), options);
    addEventListener(
      "keydown",
      (event) => {
        if (event.key !== "Escape") return;
        event.stopPropagation();
        this.#close();
      },
      options,
    );
    addEventListener("click", (event) => event.composedPath().includes(root) || this.#close(), options);
    root.addEventListener("toggle", () => root.matches(":popover-open") || this.#close(), options);
    // A script or another tab may change who is there.
    const check = () => {
      if (String(membersOf(page.store.whole ?? this.state, page)) !== String([...this.#sides.keys()]))
        this.#close();
    };
    page.stage.host.addEventListener("drawn", check, options);
  }

  /** Cover the button's row, so that the picture stays in view. */
  #place() {
    const { left, width, bottom } = byId("verbs").getBoundingClientRect();
    this.root.style.width = `${width - 12}px`;
    this.root.style.left = `${left + 6}px`;
    const highest = innerHeight - this.root.offsetHeight - 12;
    this.root.style.bottom = `${Math.max(0, Math.min(highest, innerHeight - bottom)) + 6}px`;
  }

  /** @param {string} id @param {number} side */
  #move(id, side) {
    this.#sides.set(id, side);
    this.#draw();
  }

  get #groups() {
    return [0, 1].map((side) => [...this.#sides.keys()].filter((id) => this.#sides.get(id) === side));
  }

  #draw() {
    const { page } = this;
    const groups = this.#groups;
    const reached = groups.map((group) => group.filter((id) => id in this.state.nodes).join(", "));
    for (const [id, control] of this.#controls) {
      const side = this.#sides.get(id);
      if (control instanceof HTMLButtonElement) control.ariaPressed = String(side === 0);
      else {
        for (const option of control.options) {
          const nodes = reached[Number(option.value)];
          setText(option, nodes === undefined ? "both sides" : nodes ? `only ${nodes}` : "no node");
        }
        control.value = String(side);
      }
    }
    const isSplit = groups.every((group) => group.length > 0);
    const [command] = partitionCommands(this.state, groups);
    const isLocked = !page.offers(command) || !page.allows(command);
    block(this.confirm, !isSplit ? "Put someone on each side." : isLocked ? LOCKED : "");
  }

  #split() {
    this.#close();
    void this.page.send(...partitionCommands(this.page.store.whole ?? this.state, this.#groups));
  }

  #close() {
    const hadFocus = this.root.contains(document.activeElement);
    this.#listening.abort();
    this.root.parentElement?.classList.remove("with-sides");
    this.root.remove();
    if (hadFocus) this.button.focus();
  }
}
