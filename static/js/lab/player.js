/** Plays a run of a learner's code on the stage, and steps through its handlers. */
import { announce, announceElement } from "../core/announcer.js";
import { byId, make, setText, upTo } from "../core/dom.js";
import { timestamp } from "../core/phrases.js";
import { moveSlider } from "../core/slider.js";
import { applySteps, firstAfter } from "../core/store.js";
import { neededIn } from "../diagram/legend/needs.js";
import { Stage, stillness } from "../diagram/stage.js";
import { sentenceOf } from "../diagram/wording.js";
import { convert, STEP_MS_MAX } from "../systems/film.js";
import { linkAfter, localsOf, variables } from "./evidence.js";

/** A live run plays at this share of real time, so that its messages can be followed. */
const LIVE_RATE = 0.3;
/** A step is drawn this much later, so that its messages have left their node. */
const SENT_FOR_US = 7000;

export class RunPlayer {
  /** @type {LabStory | null} */
  run = null;
  /** The state that's shown. @type {ClusterState | null} */
  state = null;
  atUs = 0;
  isPlaying = false;
  /** How many steps `state` has. */
  #applied = 0;
  /** The call that was stepped to, if the time hasn't moved since. @type {LabCall | null} */
  #stepped = null;
  /** @type {LabCall | null | undefined} */
  #shownCall;
  #positionMs = 0;
  #beforeMs = 0;
  #scrub = /** @type {HTMLInputElement} */ (byId("lab-scrub"));

  /** @param {{ point(line: number | null): void, goTo(line: number): void, drawn(): void }} listener */
  constructor(listener) {
    this.listener = listener;
    const host = byId("diagram");
    this.stage = new Stage(
      host,
      { isPlain: true, isGradual: true, hidesIdleClients: true },
      { paint: (atMs) => this.#paint(atMs) },
    );
    byId("lab-play").addEventListener("click", () => this.play(!this.isPlaying));
    byId("lab-back").addEventListener("click", () => this.#step(-1));
    byId("lab-next").addEventListener("click", () => this.#step(1));
    this.#scrub.addEventListener("input", () => this.#pauseAt(this.#timeAt(this.#scrub.valueAsNumber)));
    host.addEventListener("pointermove", (event) => {
      const line = this.#lineAt(event);
      host.style.cursor = line === null ? "" : "pointer";
      listener.point(line ?? this.#stepped?.line ?? null);
    });
    host.addEventListener("pointerleave", () => listener.point(this.#stepped?.line ?? null));
    host.addEventListener("click", (event) => {
      const line = this.#lineAt(event);
      if (line !== null) listener.goTo(line);
    });
  }

  /**
   * Play a run from its start, or show nothing. A live run with a past waits at its end, and so does a clip with
   * reduced motion. @param {LabStory | null} run
   */
  show(run) {
    [this.run, this.state, this.#applied, this.#shownCall] = [run, run?.state ?? null, 0, undefined];
    [this.atUs, this.#positionMs] = [0, 0];
    byId("lab-film").hidden = run === null;
    this.stage.set({ topics: [] });
    this.play(run !== null);
    if (run && (run.beats ? stillness.matches : run.now_us > 0)) this.#pauseAt(run.now_us);
  }

  /** Add what has happened in a live run. @param {LabFrame} frame */
  extend({ steps, calls, messages, entries, now_us }) {
    const { run } = this;
    if (run === null) return;
    [run.steps, run.calls] = [run.steps.concat(steps), run.calls.concat(calls)];
    [run.entries, run.now_us] = [run.entries.concat(entries), now_us];
    Object.assign(run.messages, messages);
    this.stage.redraw();
  }

  /** @param {boolean} isPlaying */
  play(isPlaying) {
    if (isPlaying && this.run?.beats && this.atUs >= this.run.now_us) this.#positionMs = 0;
    [this.isPlaying, this.#beforeMs] = [isPlaying, performance.now()];
    if (isPlaying) {
      this.#stepped = null;
      this.listener.point(null);
    }
    byId("lab-play").ariaLabel = isPlaying ? "Pause" : "Play";
    this.stage.redraw();
  }

  /** Play a live run from just before its newest moment, unless it's there already. @param {number} behindUs */
  resume(behindUs) {
    this.#positionMs = Math.max(this.#positionMs, this.#positionOf((this.run?.now_us ?? 0) - behindUs));
    this.play(true);
  }

  /** @param {number} atUs @param {LabCall | null} [call] */
  #pauseAt(atUs, call = null) {
    [this.atUs, this.#positionMs, this.#stepped] = [atUs, this.#positionOf(atUs), call];
    this.play(false);
  }

  /** @param {number} positionMs */
  #timeAt(positionMs) {
    const beats = this.run?.beats;
    return Math.round(
      beats ? convert(beats, positionMs, "position_ms", "at_us") : positionMs * 1000 * LIVE_RATE,
    );
  }

  /** @param {number} atUs */
  #positionOf(atUs) {
    const beats = this.run?.beats;
    return beats ? convert(beats, atUs, "at_us", "position_ms") : atUs / 1000 / LIVE_RATE;
  }

  /** Return the calls that are worth a step. */
  #calls() {
    return this.run?.calls.filter(({ routine }) => !routine) ?? [];
  }

  /** Go to the next or the previous handler. @param {1 | -1} by */
  #step(by) {
    const calls = this.#calls();
    const past = calls.findLastIndex(({ at_us }) => at_us <= this.atUs);
    const call = calls[this.#stepped ? calls.indexOf(this.#stepped) + by : past + Math.max(0, by)];
    if (call === undefined)
      return announce(by > 0 ? "No handler runs after this." : "No handler ran before this.");
    this.#pauseAt(call.at_us, call);
    this.#showCall(call);
    this.listener.point(call.line);
    // In a short window, the verdict pushes the step out of view.
    if (!upTo("narrow").matches) byId("lab-call").parentElement?.scrollIntoView({ block: "nearest" });
    announceElement(byId("lab-call"));
  }

  /** @param {number} atMs */
  #paint(atMs) {
    const { run, stage } = this;
    if (run === null) return;
    const endMs = Math.ceil(this.#positionOf(run.now_us));
    if (this.isPlaying) {
      const passedMs = Math.min(STEP_MS_MAX, Math.max(0, atMs - this.#beforeMs));
      [this.#positionMs, this.#beforeMs] = [Math.min(endMs, this.#positionMs + passedMs), atMs];
      this.atUs = Math.min(run.now_us, this.#timeAt(this.#positionMs));
      if (run.beats && this.#positionMs >= endMs) this.#pauseAt(run.now_us);
    }
    const timeUs = this.atUs;
    const last = this.#stepped?.sequence ?? null;
    const wanted =
      last === null
        ? firstAfter(run.steps, timeUs)
        : run.steps.findLastIndex(({ sequence }) => sequence <= last) + 1;
    if (wanted < this.#applied || this.state === null) [this.state, this.#applied] = [run.state, 0];
    const state = (this.state = applySteps(this.state, run.steps.slice(this.#applied, wanted)));
    this.#applied = wanted;
    stage.set({ topics: [...new Set([...stage.look.topics, ...neededIn(state)])] });
    stage.draw({
      state,
      timeUs: timeUs + (last === null ? 0 : SENT_FOR_US),
      isPlaying: this.isPlaying,
      selected: this.#stepped?.node,
    });
    const told = state.moment;
    setText(byId("lab-caption"), told ? sentenceOf(told) : "");
    setText(byId("lab-time"), timestamp(timeUs));
    const moment = { max: endMs, value: this.#positionMs, ariaValueText: timestamp(timeUs) };
    moveSlider(this.#scrub, moment, this.isPlaying);
    // While it plays, handlers would pass too quickly to read.
    const latest = () => this.#calls().findLast(({ at_us }) => at_us <= timeUs) ?? null;
    this.#showCall(this.isPlaying ? null : (this.#stepped ?? latest()));
    this.listener.drawn();
  }

  /** @param {LabCall | null} call */
  #showCall(call) {
    if (call === this.#shownCall) return;
    this.#shownCall = call;
    byId("lab-call-help").hidden = call !== null;
    byId("lab-call").replaceChildren(...(call ? this.#describe(call) : []));
    // It stands apart, so that a screen reader doesn't speak all of it at every step.
    const hasState = call !== null && Object.keys(call.state).length > 0;
    byId("lab-state").replaceChildren(...(hasState ? [variables(`${call.node}’s state`, call.state)] : []));
  }

  /** @param {LabCall} call */
  #describe(call) {
    const { node, handler, line, changes, prints, returned, problem } = call;
    const link = (/** @type {number | null} */ to) => linkAfter(to, this.listener);
    const code = (/** @type {string} */ text) => make("code", text);
    const items = [
      ...changes.map(({ name, before, after }) =>
        make(
          "li",
          code(name),
          ...(after === null ? [" is deleted"] : [" is now ", code(after)]),
          ...(before === null ? [] : [", and was ", code(before)]),
        ),
      ),
      ...this.#sentIn(call).map(({ kind, fields, line, target }) => {
        const client = this.state?.run.names?.[target];
        const words = client ? [`Told ${client} OK`] : ["Sent ", code(`${kind}(${fields})`), ` to ${target}`];
        return make("li", {}, ...words, ...link(line));
      }),
      ...(prints.length === 0 ? [] : [make("li", "Printed:", make("pre", prints.join("\n")))]),
      ...(returned ? [make("li", "Returned ", code(returned))] : []),
      ...(problem === null
        ? []
        : [make("li", make("b", problem.says), ...link(problem.line), ...localsOf(problem))]),
    ];
    return [
      make("p", make("b", `${node} ran `), code(`${handler}(${call.arguments})`), ...link(line)),
      make(
        "ul",
        {},
        ...(items.length > 0 ? items : [make("li", "It sent nothing, and the state below didn’t change.")]),
      ),
    ];
  }

  /** Return the messages that a call sent: those that its steps add to the state. @param {LabCall} call */
  #sentIn(call) {
    const { steps = [], calls = [], messages = {} } = this.run ?? {};
    const after = calls[calls.indexOf(call) - 1]?.sequence ?? -1;
    return steps
      .filter(({ sequence, at_us }) => sequence > after && sequence <= call.sequence && at_us === call.at_us)
      .flatMap(({ patches }) => patches)
      .flatMap(([kind, path, value]) => {
        const sent = kind === "=" && path.length === 2 && path[0] === "messages" && messages[path[1]];
        return sent ? { ...sent, target: /** @type {MessageState} */ (value).target } : [];
      });
  }

  /** Return the line that sent the message or appended the entry under the pointer. @param {MouseEvent} event */
  #lineAt({ clientX: x, clientY: y }) {
    const { run, state, stage } = this;
    if (run === null || state === null) return null;
    const isUnder = (/** @type {DOMRect | null} */ box) =>
      box !== null && x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;
    const figures = [...stage.host.querySelectorAll("[data-kind=message]")];
    for (const figure of figures.filter((each) => isUnder(each.getBoundingClientRect())).reverse()) {
      const sent = run.messages[figure.getAttribute("data-id") ?? ""];
      if (sent) return sent.line;
    }
    for (const [node, { replicas }] of Object.entries(state.nodes))
      for (const { index } of replicas[0]?.log ?? [])
        if (isUnder(stage.anchor({ node, index }))) {
          const now = run.steps[this.#applied - 1].sequence;
          const isIt = (/** @type {LabEntry} */ each) =>
            each.node === node && each.index === index && each.sequence <= now;
          return run.entries.findLast(isIt)?.line ?? null;
        }
    return null;
  }
}

/** Return a run's captions, in order. @param {LabStory} story */
export function inWords({ state, steps }) {
  /** @type {string[]} */
  const said = [];
  for (const step of steps) {
    state = applySteps(state, [step]);
    const sentence = state.moment && sentenceOf(state.moment);
    if (!sentence) continue;
    // A caption grows when more happens at the same moment.
    if (said.length > 0 && sentence.startsWith(said[said.length - 1])) said.pop();
    said.push(sentence);
  }
  return said;
}
