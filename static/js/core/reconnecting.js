/**
 * Gets a socket past the faults that Socket.IO doesn't notice, or only after half a minute: a proxy that leaves a
 * WebSocket unanswered, swallows its reply or closes it at once, and a connection that's dropped without a word.
 */

const QUICK_TRIES = 4;
const QUICK_TRY_MS = 3000;
/** Later tries allow for a slow network, and for a proxy that has to give up on a frozen worker. */
const PATIENT_TRY_MS = 20_000;
/** The server pings every 10 s. */
const SILENCE_MS_MAX = 15_000;
/** A connection that has delivered something this recently is alive, however late an answer is. */
const ALIVE_MS = 1500;
/** Until an upgrade is over, the server answers each poll with a NOOP. One that works takes two round trips. */
const NOOPS_MAX = 12;

/** When each socket last heard from the server. @type {WeakMap<ClientSocket, number>} */
const heardAtMs = new WeakMap();

/**
 * Connect a socket. When a try times out, the next one begins with the other transport.
 * @param {ClientSocket} socket
 * @param {() => void} onUnreachable called for each failed try, once both transports have had one
 * @param {() => void} closeDeadConnections called before polling follows a lost connection
 */
export function keepConnected(socket, onUnreachable, closeDeadConnections) {
  const manager = socket.io;
  let timeouts = 0;
  let wasPolling = false;
  let upgradesStall = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let silence;

  function prepareTry() {
    // A WebSocket saves the round trips of polling.
    const polls = wasPolling || timeouts % 2 === 1;
    manager.opts.transports = polls ? ["polling", "websocket"] : ["websocket", "polling"];
    manager.timeout(timeouts < QUICK_TRIES ? QUICK_TRY_MS : PATIENT_TRY_MS);
    manager.opts.tryAllTransports = !polls;
    // A page opens its link on its first connection, and a stalled upgrade would lose the answer.
    manager.opts.upgrade = !upgradesStall && manager.opts.query.replaces !== undefined;
  }

  function restartSilence() {
    clearTimeout(silence);
    silence = setTimeout(() => socket.active && socket.disconnect().connect(), SILENCE_MS_MAX);
  }

  manager.on("open", restartSilence).on("ping", restartSilence).on("packet", restartSilence);
  manager.on("packet", () => heardAtMs.set(socket, Date.now()));
  manager.on("open", () => {
    let noops = 0;
    manager.engine.on("packet", ({ type }) => {
      if (type !== "noop" || ++noops !== NOOPS_MAX) return;
      upgradesStall = true;
      socket.disconnect().connect();
    });
  });
  manager.on("close", () => {
    clearTimeout(silence);
    timeouts = 0;
    wasPolling = manager.engine.transport.name === "polling";
    if (wasPolling) closeDeadConnections();
    prepareTry();
  });
  // The server then refuses whatever still arrives on this connection, once the next one is open.
  socket.on("connect", () => (manager.opts.query.replaces = socket.id));
  socket.on("connect_error", ({ message }) => {
    if (message === "timeout") timeouts++;
    if (message !== "timeout" || timeouts > 1) onUnreachable();
    else if (manager.opts.query.replaces) closeDeadConnections();
    prepareTry();
  });
  prepareTry();
  socket.connect();
}

/**
 * Send a request once, and return its acknowledgement or null. If that's overdue on a silent connection, open a new one.
 * @param {ClientSocket} socket
 * @param {string} event
 * @param {object} payload
 * @param {number} timeoutMs
 */
export async function askOnce(socket, event, payload, timeoutMs) {
  const { id } = socket;
  try {
    return await socket.timeout(timeoutMs).emitWithAck(event, payload);
  } catch {
    const isSilent = Date.now() - (heardAtMs.get(socket) ?? -Infinity) > ALIVE_MS;
    if (isSilent && socket.connected && socket.id === id) socket.disconnect().connect();
    return null;
  }
}
