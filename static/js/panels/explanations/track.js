/**
 * One write, step by step: a dialog with the diagram at each stop of a write, and marks where each replication
 * policy says OK. Time doesn't pass here: the arrow keys lead from stop to stop. A mark switches to the run with
 * that policy.
 */
import { isShortcut, make, makeButton, setText, showDialog } from "../../core/dom.js";
import { light } from "../../diagram/emphasis/spotlight.js";
import { Stage, stillness } from "../../diagram/stage.js";
import { capital } from "../../core/phrases.js";
import { ofShard } from "../../core/state.js";
import { applySteps, firstAfter } from "../../core/store.js";
import { seconds } from "../../core/vocabulary.js";

/** How far to let messages travel after a stop, as a fraction of their way. At first, their sender hides them. */
const ON_THE_WAY = 0.4;
/** How long it takes to get to the next stop. */
const TRAVEL_MS = 900;
/** @type {Record<string, number>} */
const ARROWS = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
  Home: -Infinity,
  End: Infinity,
};

/** @param {Page} page @param {number} operation */
export async function openTrack(page, operation) {
  const wasPlaying = page.isPlaying;
  if (wasPlaying) page.pause(); // So that nothing is missed meanwhile.
  const says = make("p.track-says", { role: "status" }, "Replaying the write…");
  const dialog = make("dialog.one-write", { "aria-labelledby": "track-title" });
  const title = make("h2", { id: "track-title" }, "One write, step by step");
  const keys = make("span.hint", make("kbd", "←"), " ", make("kbd", "→"), " to step");
  const close = makeButton("Close", () => dialog.close());
  dialog.append(make("div.track-head", title, keys, close), says);
  showDialog(dialog);
  light(null, []);
  dialog.addEventListener("close", () => {
    page.highlight(page.highlighted);
    if (wasPlaying) page.play();
  });
  const answer = await page.connection.track(operation);
  if (!dialog.open) return;
  if (answer.track !== undefined)
    return void new Track(dialog, says, operation, answer.track, page.stage.look);
  dialog.close();
  page.report(answer);
}

class Track {
  /** @type {PolicyTrack} the run that is shown */
  #run;
  /** @type {ClusterState[]} the cluster at each of its stops */
  #states = [];
  /** The chosen stop. */
  #place = 0;
  /** @type {ClusterState | null} */
  #drawn = null;
  /** @type {ClusterState | null} the same, as the diagram gets it */
  #focused = null;
  /** The way from the stop before, until the diagram is at the chosen one. @type {{ state: ClusterState, due: Step[], beganMs: number } | null} */
  #way = null;

  /** @param {HTMLDialogElement} dialog @param {HTMLElement} says @param {number} operation @param {WriteTrack} track @param {Stage["look"]} look the page's */
  constructor(dialog, says, operation, track, look) {
    this.says = says;
    this.operation = operation;
    this.track = track;
    this.#run = /** @type {PolicyTrack} */ (
      track.policies.find(({ replication }) => replication === track.replication)
    );
    setText(dialog.querySelector("h2"), `${track.write}, step by step`);
    // The sentences describe it, and nothing in it can be clicked.
    const host = make("div.diagram", { inert: true });
    const { isPlain, isBare, hasNames, hasNumbers, hasButtons, isGradual, topics, marks } = look;
    const labels = { isPlain, isBare, hasNames, hasNumbers, hasButtons, isGradual, topics, marks };
    this.stage = new Stage(host, labels, { paint: (atMs) => this.#paint(atMs) });
    dialog.addEventListener("close", () => this.stage.close());
    this.text = make("p.track-text", { role: "status" });
    this.marks = make("div.track-marks", { role: "group", "aria-label": "Where OK comes" });
    this.stops = make("div.track-stops", { role: "radiogroup", "aria-label": "Stops" });
    dialog.append(host, this.text, make("div.track-line", this.marks, this.stops));
    dialog.addEventListener("keydown", (event) => {
      const by = ARROWS[event.key];
      if (by === undefined || isShortcut(event)) return;
      event.preventDefault();
      this.#go(this.#place + by);
    });
    this.#show(this.#run, 0);
  }

  /** Show the run under one policy, at one of its stops. @param {PolicyTrack} run @param {number} place */
  #show(run, place) {
    const { track } = this;
    this.#run = run;
    let state = track.state;
    let from = 0;
    this.#states = run.stops.map(({ sequence }) => {
      const to = run.steps.findLastIndex((step) => step.sequence <= sequence) + 1;
      state = applySteps(state, run.steps.slice(from, to));
      from = to;
      return state;
    });
    setText(this.says, run.says);
    this.stops.replaceChildren(...run.stops.map((stop, position) => this.#makeStop(stop, position)));
    this.marks.replaceChildren(
      ...[...run.stops, null].flatMap((_, position) => {
        const here = track.policies.filter(
          ({ replication }) => (run.marks[replication] ?? run.stops.length) === position,
        );
        if (here.length === 0) return [];
        const cell = make("div.track-mark", ...here.map((each) => this.#makeMark(each)));
        cell.style.setProperty("--at", String(position + 1));
        return [cell];
      }),
    );
    this.#go(place);
  }

  /** @param {TrackStop} stop @param {number} position */
  #makeStop(stop, position) {
    const input = make("input", { type: "radio", name: "track-stop" });
    input.addEventListener("change", () => this.#go(position));
    const label = make("label.track-stop", input, make("span", stop.name));
    label.style.setProperty("--at", String(position + 1));
    label.classList.toggle("ahead", stop.at_us > this.track.now_us);
    return label;
  }

  /** Create the mark where a policy says OK, or after the last stop if it never does. @param {PolicyTrack} run */
  #makeMark(run) {
    const { replication, marks, stops } = run;
    const ok = marks[replication];
    const name = capital(replication);
    return makeButton(
      `${name}: ${ok === null ? "no OK" : "OK"}`,
      () => this.#show(run, ok ?? stops.length - 1),
      { className: ok === null ? "ok-mark never" : "ok-mark", "aria-pressed": run === this.#run },
    );
  }

  /** Go to a stop, or to the first or last one. @param {number} wanted */
  #go(wanted) {
    const { stops } = this.#run;
    const place = Math.max(0, Math.min(stops.length - 1, wanted));
    const isNext = place === this.#place + 1;
    this.#place = place;
    const { at_us, text } = stops[place];
    const time = `${seconds(this.track.state, at_us)}${at_us > this.track.now_us ? ", still to come:" : ""}`;
    this.text.replaceChildren(make("b", time), ` ${text}`);
    [...this.stops.children].forEach((label, position) => label.classList.toggle("passed", position < place));
    const chosen = this.stops.children[place];
    const input = /** @type {HTMLInputElement} */ (chosen.firstElementChild);
    input.checked = true;
    input.focus({ preventScroll: true });
    chosen.scrollIntoView({ block: "nearest", inline: "nearest" });
    const due = this.#run.steps.filter(
      ({ sequence }) => stops[place - 1]?.sequence < sequence && sequence <= stops[place].sequence,
    );
    const travels = isNext && !stillness.matches;
    this.#way = travels ? { state: this.#states[place - 1], due, beganMs: performance.now() } : null;
    this.#paint(performance.now());
  }

  // --- the diagram ----------------------------------------------------------------------------------

  /** Draw the chosen stop, or the way to it. @param {number} atMs */
  #paint(atMs) {
    if (this.#way && atMs >= this.#way.beganMs + TRAVEL_MS) this.#way = null;
    const way = this.#way;
    let timeUs = this.#timeOf(this.#place);
    if (way !== null) {
      const fromUs = this.#timeOf(this.#place - 1);
      timeUs = fromUs + ((timeUs - fromUs) * Math.max(0, atMs - way.beganMs)) / TRAVEL_MS;
      way.state = applySteps(way.state, way.due.splice(0, firstAfter(way.due, timeUs)));
    }
    const state = way?.state ?? this.#states[this.#place];
    if (state !== this.#drawn) this.#focused = alone(state, this.operation, this.track.state);
    this.#drawn = state;
    this.stage.draw({ state: /** @type {ClusterState} */ (this.#focused), timeUs, isPlaying: way !== null });
  }

  /** Return the time to show for a stop: a little later, when the messages it sent are on their way. @param {number} place */
  #timeOf(place) {
    const { at_us } = this.#run.stops[place];
    const flights = Object.values(this.#states[place].messages)
      .filter(({ sent_us, dropped_us }) => sent_us === at_us && dropped_us === null)
      .map(({ arrives_us }) => arrives_us - at_us);
    return flights.length === 0 ? at_us : at_us + ON_THE_WAY * Math.min(...flights);
  }
}

/**
 * Return the cluster without other operations, so that the diagram shows and counts only this one.
 * @param {ClusterState} whole @param {number} id @param {ClusterState} asked the cluster when the client asked
 * @returns {ClusterState}
 */
function alone(whole, id, asked) {
  const state = ofShard(whole, (whole.operations[id] ?? asked.operations[id]).shard);
  const { client } = asked.operations[id];
  const own = state.clients[client];
  const operation = state.operations[id]; // A busy run drops old ones.
  const messages = Object.entries(state.messages).filter(([, each]) => (each.operation ?? id) === id);
  return {
    ...state,
    clients: { [client]: { ...own, last: id, load: { ...own.load, write: null } } },
    operations: operation === undefined ? {} : { [id]: operation },
    messages: Object.fromEntries(messages),
  };
}
