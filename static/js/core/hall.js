/** Connects a wall, a console or a phone to its hall. A request resolves to a refusal; it never throws. */

import { address, openSocket, routeBy } from "./connection.js";
import { askOnce } from "./reconnecting.js";

/**
 * @typedef {{wall: WallDocument, console: ConsoleDocument, phone: PhoneDocument}} Documents
 * @typedef {{ok: boolean, ignored?: boolean, error?: {says: string, kind?: "late" | "lost"}}} HallAnswer
 */

/** A speaker's press may have to wait for a run. A vote is quick, and can't wait long. */
const TIMEOUTS_MS = { act: 8000, answer: 5000 };
const LOST = "The server isn’t responding. Trying again…";

/**
 * @template {keyof Documents} Role
 * @param {Role} role
 * @param {{
 *   document(sent: Documents[Role]): void,
 *   status(state: "open" | "lost" | "closed", says: string): void,
 *   own?(answer: OwnAnswer | null): void,
 * }} listener
 * @param {{code?: string, token?: string, phone?: string, isTest?: boolean}} [options] `token` is the
 *   speaker's secret in a frame that has no cookie, and `phone` the id that a phone keeps.
 */
export function joinHall(role, listener, options = {}) {
  const { hall, room } = document.body.dataset;
  const { code = hall, token = room, phone, isTest } = options;
  /** @type {ClientSocket | null} */
  let socket = null;
  let isClosed = false;
  let number = 0;
  /** True until the server has accepted this connection, which its first document shows. */
  let isJoining = true;
  /** Why the server has closed the connection, if it said so. */
  let interruption = "";

  routeBy(code ?? "");
  const tellOutage = () => listener.status("lost", LOST);
  openSocket("/hall", { code, role, room: token, phone, test: isTest }, tellOutage).then(listen, () =>
    listener.status("closed", "This page didn’t load completely. Reload it."),
  );

  /** @param {ClientSocket} opened */
  function listen(opened) {
    socket = opened;
    if (isClosed) opened.disconnect();
    opened.on("document", (sent) => {
      if (isJoining) {
        isJoining = false;
        interruption = "";
        number = sent.number; // After a power cut, the server may be a press behind.
        forgetStep();
        listener.status("open", "");
      }
      if (sent.number < number) return;
      number = sent.number;
      // The page's own address would start a new lecture now. A reload should show this one's results.
      if ("ended" in sent && sent.ended && token === undefined)
        history.replaceState(history.state, "", address(`hall/${code}${role === "wall" ? "" : "/console"}`));
      listener.document(sent);
    });
    opened.on("own", (answer) => listener.own?.(answer ?? null));
    opened.on("closed", ({ says }) => {
      close();
      listener.status("closed", says);
    });
    opened.on("interrupted", ({ says }) => (interruption = says));
    opened.on("disconnect", (reason) => {
      isJoining = true;
      if (isClosed) return;
      listener.status("lost", interruption || LOST);
      // The client library doesn't reconnect by itself after the server has disconnected it.
      if (reason === "io server disconnect") setTimeout(() => isClosed || opened.connect(), 1000);
    });
  }

  function close() {
    isClosed = true;
    socket?.disconnect();
  }

  /** @param {"act" | "answer"} event @param {object} payload @returns {Promise<HallAnswer>} */
  async function ask(event, payload) {
    /** @type {HallAnswer} */
    const lost = { ok: false, error: { says: LOST, kind: "lost" } };
    if (!socket?.connected || (isJoining && event === "act")) return lost;
    return (
      /** @type {HallAnswer | null} */ (await askOnce(socket, event, payload, TIMEOUTS_MS[event])) ?? lost
    );
  }

  return {
    /** Act as the speaker, on the newest picture. @param {string} action @param {object} [fields] */
    act: (action, fields = {}) => ask("act", { action, number, ...fields }),
    /** Send a phone's answer. Sending it twice is harmless. @param {OwnAnswer} answer */
    answer: ({ vote, round, option }) => ask("answer", { vote, round, option }),
    close,
  };
}

/** Take the step out of the address, or a reload would go there again. The routing key goes too. */
function forgetStep() {
  const parts = location.search.slice(1).split("&");
  const kept = parts.filter((part) => !/^(step|route)=/.test(part));
  const query = kept.length > 0 ? `?${kept.join("&")}` : "";
  if (kept.length < parts.length)
    history.replaceState(history.state, "", location.pathname + query + location.hash);
}
