/**
 * Lets a visitor drag their own crash, split or read in the space-time figure. The server plays the run again for
 * each place of the handle, and letting go makes that run the room's.
 */
import { make, replaceKeepingFocus } from "../../core/dom.js";
import { DragAxis } from "../../diagram/spacetime/drag-axis.js";
import { figureOfRun, modelOfRun } from "../../diagram/spacetime/dragged.js";
import { modelOf } from "../../diagram/spacetime/model.js";
import { clamp } from "../../diagram/svg.js";

/** @import { DraggedRun, Handle, Stop } from "../../diagram/spacetime/dragged.js" */
/** @import { Item } from "../../diagram/spacetime/figure.js" */
/** @import { Panel } from "../../diagram/spacetime/panel.js" */
/** @typedef {Pick<Page, "stage" | "store" | "connection" | "say" | "still">} Host */
/** @typedef {Stop & { handle: Handle, write?: Operation, ringX?: number, share: number, lanes: string[] }} Grip a command that can be dragged, the write that it's dragged along, its ring's place and share of the axis, and its figure's lanes */
/**
 * @typedef {object} Drag
 * @property {Grip} grip its `us` is where the room's run has the command
 * @property {number} firstUs where it had the command when the drag began
 * @property {{ from_us: number, state: ClusterState | null, steps: Step[] }} past what all tries have in common
 * @property {DragAxis} [axis] comes with the first answer
 * @property {(DraggedRun & MovedRun)[]} runs by place
 * @property {Set<number>} passed the places that the handle has been at or gone over
 * @property {number} place
 * @property {number} shown
 * @property {boolean} isHeld true from a move until the pointer or the keys let go
 */

/** Key presses that follow each other within this time are one drag. */
const KEYS_REST_MS = 700;
const NO_ANSWER = "The server is too busy to play this run again. Try again in a moment.";

/** @type {WeakMap<Host, OwnDrag>} */
const offered = new WeakMap();

/** Give a host's figure its handles, unless it has them. @param {Host} host */
export function offerDrag(host) {
  if (!offered.has(host)) offered.set(host, new OwnDrag(host));
  return /** @type {OwnDrag} */ (offered.get(host));
}

/** Return the commands in a figure that can be dragged. @param {Panel} panel @param {Host["store"]} store @returns {Grip[]} */
function gripsOf(panel, store) {
  const { items, story, parties } = panel.figure;
  const writesOf = (/** @type {typeof story.courses} */ courses) =>
    courses
      .map(({ operation }) => operation)
      .filter(({ kind, background }) => kind !== "read" && !background);
  const writes = writesOf(story.courses);
  // An operation from before the known steps has no messages to drag along.
  const known = writesOf(modelOf(store).courses.filter(({ sequence }) => sequence >= 0));
  return items.flatMap(({ handle, lane, fromUs: us }) => {
    if (!handle) return [];
    const isEarlier = (/** @type {Operation} */ { called_us }) => called_us <= us;
    const lost = handle === "read" ? undefined : writes.findLast((each) => each.lost);
    const write = lost ?? writes.findLast(isEarlier) ?? writes.at(0) ?? known.findLast(isEarlier);
    const ringX = panel.style.isDownward ? undefined : panel.along(us);
    const share = (panel.along(us) - panel.start) / (panel.end - panel.start);
    return { handle, lane, us, write, ringX, share, lanes: parties.map(({ id }) => id) };
  });
}

/** Return the fields by which a request names a grip's command. A split has no lane. @param {Grip} grip */
const commandOf = ({ handle, lane, us }) => ({ handle, at_us: us, ...(lane ? { lane } : {}) });

/** Return the stretch that a command is dragged along in a run without a write. @param {Grip} grip @param {ClusterState} state @returns {Item} */
function stretchAround({ handle, lane, us, share }, { settings }) {
  const usualUs = handle === "read" ? 4 * Number(settings["client-latency"]) : Number(settings.heartbeat);
  const lengthUs = 2 * Math.max(1000, usualUs);
  const fromUs = Math.max(0, us - Math.ceil(clamp(0.1, share, 0.9) * lengthUs));
  return { shape: "wait", text: "", tone: "", lane, fromUs, toUs: fromUs + lengthUs };
}

class OwnDrag {
  #buttons = make("div.drag-grips");
  /** @type {Drag | null} */
  #drag = null;
  #isAsking = false;
  /** True while the room takes the dragged run, which is no reason to end the drag. */
  #isMoving = false;
  /** The handle to take as soon as the figure is drawn. @type {Handle | null} */
  #wanted = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #keysTimer;

  /** @param {Host} host */
  constructor(host) {
    this.host = host;
    const [box, { store }] = [host.stage.host, host];
    host.stage.set({ isOwnRun: true });
    box.append(this.#buttons);
    box.addEventListener("drawn", () => this.#placeButtons());
    for (const kind of ["pointerup", "pointercancel"]) box.addEventListener(kind, () => this.#letGo());
    box.addEventListener("keydown", (event) => {
      if (event.key !== "Escape" || !this.#drag) return;
      event.stopPropagation();
      this.#end();
    });
    box.addEventListener("keyup", () => {
      clearTimeout(this.#keysTimer);
      this.#keysTimer = setTimeout(() => this.#letGo(), KEYS_REST_MS);
    });
    let { run, sequence, isPlaying, viewUs } = store;
    store.subscribe(() => {
      const newest = store.steps.findLast(
        (step) => step.sequence <= sequence || step.name === "command.accepted",
      );
      const hasActed = store.run !== run || (newest?.sequence ?? -1) > sequence;
      const hasLeft = store.viewUs !== viewUs || (store.isPlaying && !isPlaying);
      ({ run, sequence, isPlaying, viewUs } = store);
      if ((hasActed || hasLeft) && !this.#isMoving) this.#end();
    });
    this.#placeButtons();
  }

  /** Show the figure of a result, and take the handle that it names. @param {ResultState} result */
  take({ handle, operations }) {
    const { stage } = this.host;
    this.#end();
    this.#wanted = handle;
    stage.set({ operation: null }); // The figure is drawn again even if it was about this operation.
    stage.set({ isSpaceTime: true, operation: operations.at(-1) });
  }

  #placeButtons() {
    const { stage, store } = this.host;
    const { picture } = stage;
    if (!picture) this.#end();
    const panel = this.host.still ? undefined : picture?.panel;
    if (!picture || !panel) return this.#buttons.replaceChildren();
    const grips = gripsOf(panel, store);
    const { width, height } = picture.root.viewBox.baseVal;
    const buttons = grips.map((grip) => {
      const name = `Drag the ${grip.handle}`;
      const button = make("button", {
        type: "button",
        title: name,
        ariaLabel: name,
        "data-handle": grip.handle,
      });
      const { x, y } = panel.pointOf(grip);
      Object.assign(button.style, { left: `${(100 * x) / width}%`, top: `${(100 * y) / height}%` });
      button.addEventListener("pointerdown", (event) => {
        if (event.button !== 0) return;
        picture.root.setPointerCapture(event.pointerId);
        this.#begin(grip);
      });
      button.addEventListener("click", () => this.#drag ?? this.#begin(grip));
      button.addEventListener("keydown", (event) => {
        if (!event.key.startsWith("Arrow") || event.altKey) return;
        event.preventDefault();
        event.stopPropagation();
        this.#begin(grip);
      });
      return button;
    });
    replaceKeepingFocus(this.#buttons, buttons);
    if (this.#wanted === null || store.lacksPast) return;
    const wanted = grips.filter(({ handle }) => handle === this.#wanted);
    const grip = wanted.findLast(({ us }) => us <= (store.whole?.result?.at_us ?? Infinity));
    if (grip) this.#begin(grip);
    else this.host.say(`That ${this.#wanted} is too long before the write to be dragged.`);
    this.#wanted = null;
  }

  /** @param {Grip} grip */
  #begin(grip) {
    const { store } = this.host;
    const stretch = stretchAround(grip, /** @type {ClusterState} */ (store.newest));
    const beforeUs = Math.min(grip.us, grip.write?.called_us ?? stretch.fromUs) - 1;
    const from_us = Math.max(0, beforeUs);
    const steps = store.steps.slice(store.positionAt(beforeUs), store.positionAt(from_us));
    const past = { from_us, state: store.stateAt(beforeUs), steps };
    const drag = {
      grip,
      past,
      firstUs: grip.us,
      runs: [],
      passed: new Set(),
      place: 0,
      shown: 0,
      isHeld: false,
    };
    this.#drag = drag;
    if (!grip.write) this.#setAxis(drag, [stretch]);
    void this.#ask();
  }

  /** @param {Drag} drag @param {Item[]} items those to drag along */
  #setAxis(drag, items) {
    const { lane, us, ringX } = drag.grip;
    drag.axis = new DragAxis(items, { lane, us }, ringX);
    drag.place = drag.shown = drag.axis.stops.findIndex((stop) => stop.us === us);
  }

  #end() {
    if (this.#drag === null) return;
    this.#drag = this.host.still = null;
    document.body.toggleAttribute("data-is-trying", false);
    this.host.stage.redraw();
  }

  #letGo() {
    if (this.#drag) this.#drag.isHeld = false;
    void this.#ask();
  }

  /** @param {Drag} drag @param {number} place */
  #move(drag, place) {
    clearTimeout(this.#keysTimer);
    for (let each = Math.min(place, drag.place); each <= Math.max(place, drag.place); each++)
      drag.passed.add(each);
    const isNew = place !== drag.place;
    Object.assign(drag, { place, isHeld: true });
    if (isNew) this.#show(drag);
    void this.#ask();
  }

  /** Ask for one thing at a time, so that a quick hand never waits for places that it has left. */
  async #ask() {
    if (this.#isAsking) return;
    this.#isAsking = true;
    for (let drag; (drag = this.#drag);) {
      const { axis, runs, place, passed, isHeld, grip } = drag;
      const missing = [place, ...passed].find((each) => !runs[each]);
      let problem;
      if (!axis) problem = await this.#try(drag, null);
      else if (runs[place] && !isHeld && axis.stops[place].us !== grip.us)
        problem = await this.#keep(drag, axis.stops[place].us);
      else if (missing !== undefined) problem = await this.#try(drag, missing);
      else break;
      if (drag !== this.#drag) continue;
      if (problem) {
        this.#end();
        this.host.say(problem, "bad");
      } else if (runs[drag.place] || runs[drag.shown]) this.#show(drag);
    }
    this.#isAsking = false;
  }

  /** Play the run with the command at a place, or without it for null. Return the reason if that fails. @param {Drag} drag @param {number | null} place */
  async #try(drag, place) {
    const { connection, store, stage } = this.host;
    const { grip, past } = drag;
    const to_us = place === null ? null : (drag.axis?.stops[place].us ?? null);
    const query = { ...commandOf(grip), from_us: past.from_us, to_us };
    const answer = await connection.moved?.(query);
    if (!answer || "error" in answer) return answer?.error?.says ?? NO_ANSWER;
    const [steps, beats] = [[...past.steps, ...answer.steps], [{ at_us: answer.until_us }]];
    /** @type {Drag["runs"][0]} */
    const run = { ...answer, state: past.state, steps, beats, shard: store.shard, lanes: grip.lanes };
    // An operation's number changes when a read is dragged past it.
    const isTold = (/** @type {Operation} */ { kind, called_us, value }) =>
      grip.handle === "read" && place !== null
        ? kind === "read" && called_us === to_us
        : kind !== "read" && called_us === grip.write?.called_us && value === grip.write.value;
    run.operation = modelOfRun(run).courses.find(({ operation }) => isTold(operation))?.operation.id;
    if (place !== null) return void (drag.runs[place] = run);
    const { items } = figureOfRun(run, {
      state: /** @type {ClusterState} */ (store.state),
      look: stage.look,
    });
    const arrows = items.filter(({ flight }) => flight?.operations.includes(run.operation ?? -1));
    if (arrows.length === 0)
      return `Without that ${grip.handle}, the write isn’t sent, so there’s nothing to drag it along.`;
    this.#setAxis(drag, arrows);
    return undefined;
  }

  /** Make the run at the handle's place the room's. Return the reason if that fails. @param {Drag} drag @param {number} to_us */
  async #keep(drag, to_us) {
    const { grip, past, place, runs } = drag;
    const run = runs[place];
    this.#isMoving = true;
    const request = { ...commandOf(grip), from_us: past.from_us, to_us, until_us: run.until_us };
    const answer = await this.host.connection.move?.(request);
    this.#isMoving = false;
    if (!answer?.ok) return answer?.error?.says ?? NO_ANSWER;
    grip.us = to_us;
    if (run.says) this.host.say(run.says);
    return undefined;
  }

  /** @param {Drag} drag */
  #show(drag) {
    const { host } = this;
    const { grip, axis, runs, place } = drag;
    if (runs[place]) drag.shown = place;
    const [{ shown }, state] = [drag, /** @type {ClusterState} */ (host.store.newest)];
    const { headline } = figureOfRun(runs[shown], { state, look: host.stage.look });
    const us = axis?.stops[place].us ?? 0;
    const originUs = grip.write?.called_us ?? drag.firstUs;
    const origin = grip.write ? "the write begins" : `your ${grip.handle}`;
    const when = `${axis?.distance(place, originUs)} ${us < originUs ? "before" : "after"} ${origin}.`;
    const says = shown === place ? `${when} ${headline.text}. ${runs[shown].says}`.trim() : when;
    const figure = { handle: grip.handle, sides: [{ title: "", runs }] };
    const move = (/** @type {number} */ to) => this.#move(drag, to);
    const isFirst = host.still === null;
    host.still = { state, timeUs: host.store.nowUs, dragging: { figure, place, shown, axis, says, move } };
    document.body.toggleAttribute("data-is-trying", us !== grip.us);
    const focus = () => host.stage.picture?.root.focus({ preventScroll: true });
    if (isFirst) host.stage.host.addEventListener("drawn", focus, { once: true });
    host.stage.redraw();
  }
}
