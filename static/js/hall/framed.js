/**
 * A vote in a frame of the lecturer's own slides. It takes the clicker's presses from its question to its result,
 * and hands the others on to the deck. The speaker's secret is in the frame's storage, and in no address.
 */
import { request } from "../core/connection.js";
import { byId, make, saveFile, setText } from "../core/dom.js";
import { kept } from "../core/kept.js";
import { words } from "../core/word-marks.js";
import { isOutsideLink } from "../links/outside-link.js";
import { listen } from "../wall/clicker.js";
import { Wall } from "../wall/wall.js";
import { HandsField } from "./hands.js";

const KEY = "follow-the-leader.speaker";
/** How much of the frame must be visible before its vote opens. */
const SEEN = 0.3;
const DECK_KEYS = { next: "PageDown", back: "PageUp" };
const NO_SERVER = "The server isn’t responding. Ask for a show of hands, or try again.";

const { body } = document;
/** The page to present, the ids of the slides from its question on, and those before it. @type {{ address: string, slides: string[], skipped: string[], question: SlideQuestion | null }} */
const { address, slides, skipped, question } = JSON.parse(body.dataset.vote ?? "");
/** The frame's place in the hall's running order. @type {number | undefined} */
let item;
/** @type {Wall | null} */
let wall = null;
/** @type {WallDocument | null} */
let doc = null;
let [isSeen, isRestarting] = [false, false];

// A deck prints all its slides at once, but only the frame in view has a wall.
const { premise = "", ask = document.title, options = [] } = question ?? {};
const listed = make("ol", ...options.map((text) => make("li", ...words(text))));
byId("wall").after(make("div.frame-paper", make("p", ...words(premise)), make("h2", ...words(ask)), listed));

const hands = new HandsField((counts) => wall?.press("hands", { counts }));
listen(byId("keys"), press);
byId("enter").onclick = enter;
new IntersectionObserver(
  (entries) => {
    const { intersectionRatio } = entries[entries.length - 1];
    if (!isSeen && intersectionRatio >= SEEN) arrive();
    // Start afresh, without a connection: a deck may have more frames than a hall has room for windows.
    else if (wall !== null && intersectionRatio === 0) location.reload();
    isSeen = intersectionRatio >= SEEN || (isSeen && intersectionRatio > 0);
  },
  { threshold: [0, SEEN] },
).observe(body);

/** Show the question, unless only a link has opened this page: it would take the phones from the speaker's vote. */
function arrive() {
  if (parent === window && kept.get(KEY) !== null && isOutsideLink())
    cover("This would replace any vote that’s on the phones now.", "Show this one");
  else void enter();
}

/** Put this frame's question before the hall that all frames of the deck share. */
async function enter() {
  if (wall !== null) return location.reload();
  let token = kept.get(KEY) ?? body.dataset.room ?? "";
  let response = await start(token);
  // The server no longer knows the stored secret, for example after its data folder was replaced.
  if (response?.status === 409) response = await start((token = body.dataset.room ?? ""));
  const answer = await response?.json().catch(() => null);
  if (!answer?.ok) return cover(answer?.error?.says ?? NO_SERVER, "Try again");
  kept.set(KEY, (body.dataset.room = token));
  wall ??= new Wall(byId("wall"), { code: answer.code, token, onDocument: follow });
}

/** @param {string} token */
function start(token) {
  const headers = { "Content-Type": "application/json", "X-Room": token };
  return request("halls", { method: "POST", headers, body: JSON.stringify({ address, framed: true }) }).catch(
    () => null,
  );
}

/** @param {WallDocument} received */
function follow(received) {
  const hasRestarted = isRestarting && received.number !== doc?.number;
  if (received.number !== doc?.number) hands.close();
  doc = received;
  item ??= doc.item;
  if (hasRestarted || (doc.item === item && skipped.includes(doc.slide.id))) {
    isRestarting = false;
    void wall?.press("go", { item, slide: slides[0] });
  } else cover(doc.item === item ? "" : "Another vote is on the phones now.", "Show this one");
}

/** @param {string} action @param {object} [fields] */
async function press(action, fields) {
  // The numbers count even if the clicker is pressed instead of Enter.
  if (hands.isOpen && ["next", "again"].includes(action) && !(await hands.send())) return;
  const isShown = doc !== null && byId("cover").hidden;
  if (action === "next" || action === "back") {
    const edge = action === "next" ? slides.at(-1) : slides[0];
    if (!isShown || (doc?.slide.id === edge && !doc?.blank && !doc?.join))
      return parent.postMessage({ from: "follow-the-leader", event: "key", key: DECK_KEYS[action] }, "*");
  }
  if (action === "counts") return void saveCounts();
  if (!isShown || ["console", "fullscreen", "present", "leave", "what-if"].includes(action)) return;
  isRestarting = action === "restart";
  if (action !== "hands") return void wall?.press(action, fields);
  if (doc?.slide.kind !== "ask" || !doc.vote) return;
  if (!doc.vote.hands) void wall?.press("hands");
  hands.open(doc.slide.question?.options.length ?? 0);
}

async function saveCounts() {
  const headers = { "X-Room": body.dataset.room ?? "" };
  const response = await request(`hall/${doc?.code}/votes.csv`, { headers }).catch(() => null);
  if (response?.ok) saveFile("votes.csv", await response.blob());
  else cover("Couldn’t save the counts: the server isn’t responding.", "Back to the vote");
}

/** Show a sentence and a button instead of the wall, or the wall again with "". @param {string} says */
function cover(says, button = "") {
  byId("cover").hidden = says === "";
  byId("wall").classList.toggle("entered", says === "");
  setText(byId("cover-says"), says);
  setText(byId("enter"), button);
}
