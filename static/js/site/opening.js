/** Opens a page's sockets: chooses what a room shows until the engine is ready, and starts a wall's hall. */
import { hasOwnWork, mayOpen } from "../links/outside-link.js";
import {
  elsewhere,
  isFromOutside,
  isNewcomer,
  lessonTitle,
  namedStep,
  presented,
  visited,
} from "./arrival.js";
import { engine, start } from "./engine.js";
import { course, here, isEmbed } from "./here.js";
import { request } from "./requests.js";
import { EngineSocket } from "./socket.js";
import { offerStart, standIn } from "./status.js";
import { Still } from "./still.js";

const NO_SHARED_WORKER =
  "This browser can’t connect two windows to one lecture. The projector view and its clicker work without the console.";
/** The fields of a query that ask for a run of their own. */
const RUN_FIELD = /^(scenario|v|system|seed|set|do|end|look)$/;
const asksForRun = [...new URLSearchParams(location.search).keys()].some((field) => RUN_FIELD.test(field));

const { dataset } = document.body;

/** @param {string} namespace @param {any} auth */
export const openSocket = (namespace, auth) => (namespace === "/" ? openRoom(auth) : openHall(auth));

/**
 * Return the page's recording, unless its address asks for another run, or the visitor's own has gone on.
 * @returns {Promise<PreludePart[] | null>}
 */
async function download() {
  const query = new URLSearchParams(location.search);
  const isSentence =
    document.querySelector(`[data-sentence="${CSS.escape(query.get("at") ?? "")}"]`) !== null;
  const isAnother = isSentence || asksForRun;
  // All lessons share one room, and a recording would replace the work in it without asking.
  if (isFromOutside && !isEmbed && visited.get(`work in ${dataset.page}`) !== null) return null;
  const file = new Map(Object.entries(here.preludes)).get(namedStep ?? "");
  if (file === undefined || isAnother || !isNewcomer || elsewhere() !== null) return null;
  const response = await request(file).catch(() => null);
  return /** @type {PreludePart[] | null} */ (response?.ok ? await response.json().catch(() => null) : null);
}

/** Fetched beside the page's scripts, not after them. */
const recording = download();

// The engine needn't wait for the page's own script, only for what the first picture needs.
if (!isEmbed) void recording.then((parts) => (parts || !isNewcomer) && start());

/** @param {{ page?: string, room?: string }} auth */
async function openRoom(auth) {
  if (auth.page !== dataset.page) return open(auth);
  if (course) return openAttempt(auth, course);
  const parts = await recording;
  if (isEmbed) {
    if (parts === null) void offerStart(lessonTitle).then(start);
    return open(auth, { parts });
  }
  const still = new Still(auth.page ?? "");
  const kept = parts === null ? still.recall() : null;
  const isStill = kept !== null && fits(kept[0].events[0][2]);
  const hear = (/** @type {string} */ name, /** @type {unknown} */ payload) => {
    if (name === "keyframe") visited.set(here.path, "");
    if (name === "keyframe" || name === "frame") noteWork(/** @type {Partial<RunKeyframe>} */ (payload));
    still.follow(name, payload);
  };
  return open(auth, { parts: isStill ? kept : parts, isStill, hear });
}

/** The room's newest lesson and undo. A frame has them only if they've changed. @type {Partial<RunKeyframe>} */
let known = {};

/** Tell later pages whether this room holds a learner's work. @param {Partial<RunKeyframe>} frame */
function noteWork({ lesson = known.lesson, undo = known.undo }) {
  if (lesson === known.lesson && undo === known.undo) return;
  known = { lesson, undo };
  visited.set(`work in ${dataset.page}`, lesson && hasOwnWork(lesson, undo) ? "" : null);
}

/**
 * Open a room's socket. If it has nothing to show yet, its diagram says why.
 * @param {{ page?: string }} auth @param {ConstructorParameters<typeof EngineSocket>[2]} [first]
 */
function open(auth, first) {
  const socket = new EngineSocket("/", auth, first);
  const host = document.querySelector(auth.page === "twin" ? "#twin" : ".stage #diagram, .large-frame");
  if (first?.parts || engine.isReady || host === null) return socket;
  const isLink = auth.page === dataset.page && asksForRun;
  return socket.on("keyframe", standIn(host, isLink, engine.ready));
}

/** Open a new room with what the course platform has kept. @param {{ page?: string }} auth @param {Course} course */
async function openAttempt(auth, course) {
  void start();
  const { lesson, saved, characters_max } = course;
  const attempt = { ...auth, course: { lesson, saved, characters_max } };
  const socket = open(attempt, { parts: await recording });
  return socket.on("attempt", (report) => course.report(report));
}

/** Return whether a room's last picture is what this page is about to show. @param {RunKeyframe} keyframe */
function fits({ lesson }) {
  const wanted = document.getElementById("lesson")?.dataset;
  if (wanted === undefined) return location.search === "";
  const isSame = lesson?.id === wanted.lesson && lesson?.revision === wanted.revision;
  return isSame && ["", lesson?.step].includes(wanted.step);
}

/** @param {{ code?: string, role: string }} auth */
async function openHall(auth) {
  const isReady = await start();
  if (isReady && auth.role === "console" && !engine.isShared) return closed(NO_SHARED_WORKER);
  if (auth.code || presented === null) return new EngineSocket("/hall", auth);
  const answer = await startHall(isFromOutside);
  if (!answer.ok) return closed(answer.error.says);
  const { code, title } = answer;
  dataset.hall = code;
  return new EngineSocket("/hall", { ...auth, code }).on("connect", () => name(title));
}

/** Start or resume the presented page's hall. @param {boolean} asksFirst @returns {Promise<StartedHall | Refused>} */
async function startHall(asksFirst) {
  const body = JSON.stringify({ address: presented, asks_first: asksFirst });
  const answer = await (await request("halls", { method: "POST", body })).json();
  if (!answer.ok || !answer.change) return answer;
  const says = `You’re already giving “${answer.title}”. This link would ${answer.change}.`;
  return (await mayOpen("Change your lecture?", says, "Back to my lecture")) ? startHall(false) : answer;
}

/** @param {string} title */
function name(title) {
  document.title = `${title} · Follow the Leader`;
  for (const heading of document.querySelectorAll("h1")) heading.textContent = title;
}

/** Return a socket that only says why it's closed. @param {string} says */
const closed = (says) => ({
  disconnect() {},
  /** @param {string} name @param {(closing: object) => void} listener */
  on: (name, listener) => name === "closed" && setTimeout(() => listener({ says })),
});

/** Give a frame of slides what a server would have rendered, once somebody starts it. Returns why not, if it can't. */
export async function findSlides() {
  await offerStart(lessonTitle);
  void start();
  const query = new URLSearchParams(location.search);
  query.set("name", /^\/embed\/([^/?]+)/.exec(presented ?? "")?.[1] ?? "");
  const answer = await (await request(`embed/slides.json?${query}`)).json();
  if ("error" in answer) return answer.error.says;
  const { vote, title } = answer;
  dataset.vote = JSON.stringify(vote);
  name(title);
  return null;
}
