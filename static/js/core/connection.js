/**
 * The only module that knows there is a server, and where. It turns server pushes into callbacks, and
 * requests into promises of an `Answer`. A request that times out resolves to a refusal; it never throws.
 * On a built site, `site/main.js` stands in for the server's addresses, requests and sockets.
 */
import { askOnce, keepConnected } from "./reconnecting.js";
import { explainReload, followUpgrade } from "./upgrade.js";

/** The server's base URL, under any path prefix: this file is in its `static` folder. */
const ROOT = import.meta.url.replace(/static\/.*$/, "");
/** The version of this page's scripts, which is the folder that they came from. */
const VERSION = /static\/(v-\w+)\//.exec(import.meta.url)?.[1] ?? "";

/** Return the URL of one of the server's pages, files or data. @param {string} path without a slash in front */
export const address = (path) => globalThis.site?.address(path) ?? new URL(path, ROOT).href;

/** Return the query by which a proxy finds this page's worker. It's empty on a server of one process. */
function routing() {
  const { route } = document.body.dataset;
  return route === undefined ? {} : { route };
}

/** Send this page's further requests and sockets to the worker of another key. @param {string} key */
export function routeBy(key) {
  if (routing().route !== undefined) document.body.dataset.route = key;
}

/**
 * Request data or a file from the server.
 * @template {string} P @param {P} path @param {RequestInit} [options] @returns {Promise<ResponseTo<P>>}
 */
export async function request(path, options) {
  if (globalThis.site) return globalThis.site.request(path, options);
  const ask = () => {
    const { route } = routing();
    return fetch(address(route ? `${path}${path.includes("?") ? "&" : "?"}route=${route}` : path), options);
  };
  const response = await ask();
  if (!response.headers.has("X-Reconnect")) return response;
  await reconnect();
  return ask();
}

/** @type {ClientSocket[]} */
const sockets = [];
/** The reconnection that's under way. Requests share it. @type {Promise<unknown> | null} */
let reconnection = null;
/** The pause after the last one, so that a wrongly routed page doesn't reconnect all the time. */
let pause = Promise.resolve();
const RECONNECT_PAUSE_MS = 4000;

/** @param {number} ms @returns {Promise<void>} */
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Bring this page's room or hall to the worker that gets its requests: a socket stays where it was opened. */
function reconnect() {
  reconnection ??= pause.then(async () => {
    const arrivals = sockets
      .filter((socket) => socket.active)
      .map((socket) => {
        // One that polls has already lost its worker, and is reconnecting by itself.
        if (socket.connected) socket.disconnect().connect();
        return new Promise((arrive) => socket.once("keyframe", arrive).once("document", arrive));
      });
    await Promise.race([Promise.all(arrivals), sleep(ANSWER_WITHIN_MS)]);
    reconnection = null;
    pause = sleep(RECONNECT_PAUSE_MS);
  });
  return reconnection;
}

const ANSWER_WITHIN_MS = 8000;
/** How often to ask a busy server for a replay before giving up. */
const REPLAY_TRIES = 10;
/** Answers to a request that came too early: the run is still loading, or the server is busy. */
const ASK_AGAIN = [202, 429];

/** @type {Refusal} */
const NO_ANSWER = {
  says: "The server didn’t answer, so this may or may not have happened. Check the diagram before you try again.",
};

/** The largest request. The server closes a socket that sends more than 64 KiB, and a request has an envelope. */
const REQUEST_BYTES_MAX = 65_000;
/** @type {Refusal} */
const TOO_LARGE = { says: "That’s too much text to send, so nothing was changed. Try something shorter." };

/** Return a time as the server counts it. While the past plays, the page shows fractions of a microsecond. @param {number} us */
const whole = (us) => Math.floor(us);

/** Names the latest click or key press. It starts anywhere, so that two tabs don't share a name. */
let press = Math.floor(Math.random() * 2 ** 48);
/** Count a press that the page's listeners don't hear, such as a clicker's. */
export const beginPress = () => void press++;

/**
 * Open a socket that reconnects by itself. Rejects if the socket library can't be loaded.
 * @param {string} namespace
 * @param {object} auth
 * @param {() => void} onUnreachable
 * @returns {Promise<ClientSocket>}
 */
export async function openSocket(namespace, auth, onUnreachable) {
  if (globalThis.site) return globalThis.site.openSocket(namespace, auth);
  // Import by URL, so that the type checker uses `ClientSocket` instead of the client's minified code.
  const client = await import(new URL("../../vendor/socket.io.esm.min.js", import.meta.url).href);
  /** @type {ClientSocket} */
  const socket = client.io(namespace, {
    auth,
    query: { ...routing(), version: VERSION },
    path: new URL(address("socket.io/")).pathname,
    autoConnect: false,
    reconnectionDelay: 500,
    reconnectionDelayMax: 4000,
    forceNew: true,
  });
  socket.on("outdated", followUpgrade);
  explainReload();
  keepConnected(socket, onUnreachable, closeDeadConnections);
  sockets.push(socket);
  return socket;
}

/** How many HTTP connections a browser keeps open to one host. */
const KEPT_CONNECTIONS = 6;
const PROBE_MS = 500;

/**
 * Make the browser close its idle connections if they were dropped with the socket: each would cost polling a
 * try. One request goes to each, and a request that's aborted takes its connection with it.
 */
function closeDeadConnections() {
  const signal = AbortSignal.timeout(PROBE_MS);
  for (let count = 0; count < KEPT_CONNECTIONS; count++)
    fetch(import.meta.url, { method: "HEAD", cache: "no-store", signal }).catch(() => {});
}

/** @param {ConnectionListener} listener @param {string} [page] whose room to open @returns {Connection} */
export function connect(listener, page = document.body.dataset.page) {
  // In another site's frame there are no cookies, so the page comes with a room token.
  const { room: token } = document.body.dataset;
  const auth = token === undefined ? { page } : { room: token, page };
  /** @type {ClientSocket | null} */
  let socket = null;
  let isClosed = false;
  /** Why the server has closed the connection, until it shows the run again. */
  let interruption = "";
  /** The last press, while nothing shows whether it has happened. @type {{ what: string, id: string } | null} */
  let uncertain = null;
  /** @type {ConnectionStatus} */
  let status = "connecting";
  /** @param {ConnectionStatus} next @param {string} says */
  const tell = (next, says) => listener.status((status = next), says);
  // Undo takes back everything that one press has sent.
  // A slider's press begins when it's grabbed, so that the whole drag is one.
  const countPress = (/** @type {Event} */ { type, target }) => {
    const isSlider = target instanceof HTMLInputElement && target.type === "range";
    if (type === "keydown" || isSlider === (type === "pointerdown")) press++;
  };
  for (const kind of ["pointerdown", "click", "keydown", "change"]) addEventListener(kind, countPress, true);
  const tellOutage = () => tell("lost", outageWords());
  openSocket("/", auth, tellOutage).then(
    (opened) => (isClosed ? opened.disconnect() : listen((socket = opened))),
    () => tell("closed", "This page didn’t load completely."),
  );

  /** @param {ClientSocket} socket */
  function listen(socket) {
    socket.on("disconnect", (reason) => {
      if (isClosed) return;
      tell("lost", interruption || outageWords());
      // The client library doesn't reconnect by itself after the server has disconnected it.
      if (reason === "io server disconnect") setTimeout(() => isClosed || socket.connect(), 1000);
    });
    socket.on("route", ({ key }) => {
      routeBy(key);
      Object.assign(socket.io.opts.query, routing());
    });
    socket.on("room.interrupted", ({ says }) => (interruption = says));
    socket.on("room.loading", ({ says }) => {
      interruption = "";
      tell("loading", says);
    });
    socket.on("keyframe", (keyframe) => {
      // A socket connects before its room is loaded, and until then every request is refused.
      if (status !== "open" && !isClosed) tell("open", "");
      [interruption, uncertain] = ["", null];
      listener.keyframe(keyframe);
    });
    socket.on("frame", (frame) => {
      if (uncertain && frame.steps.some(({ name }) => name === "command.accepted")) uncertain = null;
      listener.frame(frame);
    });
    socket.on("room.closed", ({ says }) => {
      isClosed = true;
      socket.disconnect();
      tell("closed", String(says));
    });
  }

  /** @param {string} event @param {object} payload @returns {Promise<Answer>} */
  async function ask(event, payload) {
    if (!socket?.connected)
      return {
        ok: false,
        error: { says: "You’re not connected to the server, so nothing was sent." },
      };
    if (new Blob([JSON.stringify(payload)]).size > REQUEST_BYTES_MAX) return { ok: false, error: TOO_LARGE };
    const answer = /** @type {Answer | null} */ (await askOnce(socket, event, payload, ANSWER_WITHIN_MS));
    return answer ?? { ok: false, error: NO_ANSWER };
  }

  /**
   * Request data that the server has to replay the run for. Return null if it doesn't answer.
   * @template {string} P @param {P} path
   */
  async function replay(path) {
    try {
      const ask = () =>
        request(`${path}page=${page}`, token === undefined ? {} : { headers: { "X-Room": token } });
      let response = await ask();
      for (let tries = 1; ASK_AGAIN.includes(response.status) && tries < REPLAY_TRIES; tries++) {
        const seconds = Number(response.headers.get("Retry-After"));
        await new Promise((resolve) => setTimeout(resolve, seconds * 1000));
        response = await ask();
      }
      return ASK_AGAIN.includes(response.status) ? null : await response.json();
    } catch {
      return null;
    }
  }

  return {
    async press(commands, { at_us = null, ...options } = {}) {
      const request = { commands, at_us: at_us === null ? null : whole(at_us), ...options };
      const what = JSON.stringify(request);
      // Somebody who presses again for want of an answer means it once.
      const id = uncertain?.what === what ? uncertain.id : Math.random().toString(36).slice(2);
      const answer = await ask("press", { ...request, id, press });
      uncertain = answer.error === NO_ANSWER ? { what, id } : null;
      return answer;
    },
    playback: (action, speed) => ask("playback", speed === undefined ? { action } : { action, speed }),
    restart: (options) => ask("restart", { ...options, press }),
    complete: (text) => ask("complete", { text }),
    close() {
      isClosed = true;
      socket?.disconnect();
    },
    resync: () => void ask("resync", {}),
    ledger: () => ask("ledger", {}),
    evidence: (promise) => ask("evidence", { promise }),
    why: (sequence, operation) =>
      ask("why", {
        ...(sequence === null ? {} : { sequence }),
        ...(operation === undefined ? {} : { operation }),
      }),
    lesson: (request) => ask("lesson", request),
    case: (request) => ask("case", request),
    open: (link, options) => ask("open", { link, ...options }),
    share: (look_us) => ask("share", look_us === undefined ? {} : { look_us: whole(look_us) }),
    branch: (at_us, text) => ask("branch", { at_us: whole(at_us), text, press, resumes: text !== undefined }),
    undo: () => ask("undo", {}),
    enter: (branch) => ask("enter", { branch }),
    async history() {
      const history = await replay("history.json?");
      return history && "error" in history ? null : history;
    },
    excerpt: (atUs) => replay(`history.json?at_us=${whole(atUs)}&`),
    cure: (result) => replay(`cure.json?result=${result}&`),
    cause: (sequence, operation, atUs) =>
      replay(`why.json?sequence=${sequence ?? ""}&operation=${operation ?? ""}&at_us=${atUs}&`),
    mode: (position) => replay(`mode.json?position=${position}&`),
    winners: (atUs) => replay(`winners.json?at_us=${atUs === null ? "" : whole(atUs)}&`),
    without: (omitted, until_us, operation) => ask("without", { omitted, until_us, operation }),
    moved: (query) => replay(`moved.json?${new URLSearchParams(/** @type {{}} */ (query))}&`),
    move: (request) => ask("move", request),
    retry: (result) => ask("retry", { result }),
    async track(operation) {
      const track = await replay(`track.json?operation=${operation}&`);
      if (track === null)
        return {
          ok: false,
          error: { says: "The server is too busy to replay this write. Try again later." },
        };
      return "error" in track ? track : { ok: true, track };
    },
  };
}

/** Tell whether the server or this device is offline, as far as the browser knows. */
function outageWords() {
  return navigator.onLine
    ? "The server isn’t responding. Your own connection looks fine. Trying again…"
    : "This device is offline. The server keeps your run, which may play on. Trying again…";
}
