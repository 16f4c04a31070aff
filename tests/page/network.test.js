/** Sockets and downloads on a bad network. */
import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import test from "node:test";
import { askOnce, keepConnected } from "../../static/js/core/reconnecting.js";
import { DownloadError, downloadAsItIs } from "../../static/js/site/download.js";

function open() {
  const io = Object.assign(new EventEmitter(), { opts: { query: {} }, timeout: (ms) => (io.ms = ms) });
  io.engine = new EventEmitter();
  const socket = Object.assign(new EventEmitter(), {
    io,
    id: 0,
    active: true,
    connected: true,
    outages: 0,
    probes: 0,
    connect: () => socket.id++,
    disconnect: () => socket,
    timeout: () => ({ emitWithAck: () => Promise.reject(new Error("timed out")) }),
  });
  keepConnected(
    socket,
    () => socket.outages++,
    () => socket.probes++,
  );
  return socket;
}

test("tries that time out alternate between the transports, and then grow patient", () => {
  const socket = open();
  const timeOut = () => {
    socket.emit("connect_error", new Error("timeout"));
    return [socket.io.opts.transports[0], socket.io.ms, socket.outages].join();
  };
  const tries = Array.from({ length: 4 }, timeOut);
  assert.deepEqual(tries, ["polling,3000,0", "websocket,3000,1", "polling,3000,2", "websocket,20000,3"]);
  for (const name of ["websocket", "polling"]) {
    socket.io.engine = { transport: { name } };
    socket.io.emit("close");
    assert.equal(socket.io.opts.transports[0], name);
    assert.equal(timeOut(), "polling,3000,3");
    assert.equal(socket.probes, name === "polling" ? 1 : 0);
  }
});

test("later connections upgrade, until that has held up many polls", ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const socket = open();
  assert.equal(socket.io.opts.upgrade, false);
  socket.io.engine.transport = { name: "polling" };
  socket.disconnect = () => socket.io.emit("close") && socket;
  socket.emit("connect");
  socket.disconnect().io.emit("open");
  const hear = (type, count) => {
    for (let each = 0; each < count; each++) socket.io.engine.emit("packet", { type });
    return [socket.id, socket.io.opts.upgrade];
  };
  assert.deepEqual(hear("message", 50), [1, true]);
  assert.deepEqual(hear("noop", 4), [1, true]);
  assert.deepEqual(hear("noop", 50), [2, false]);
});

test("overdue requests open one new connection, which names the old one", async () => {
  const socket = open();
  socket.emit("connect");
  assert.deepEqual(await Promise.all([1, 2].map(() => askOnce(socket, "answer", {}, 1))), [null, null]);
  assert.deepEqual([socket.id, socket.io.opts.query.replaces], [2, 1]);
});

test("a late answer doesn't cost a connection that still delivers", async ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout", "Date"] });
  const socket = open();
  for (const [silenceMs, id] of [
    [100, 1],
    [2000, 2],
  ]) {
    socket.io.emit("packet");
    mock.timers.tick(silenceMs);
    await askOnce(socket, "press", {}, 1);
    assert.equal(socket.id, id);
  }
});

test("a connection is replaced when a ping is overdue", ({ mock }) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const socket = open();
  for (const event of ["open", "ping", "packet"]) {
    socket.io.emit(event);
    mock.timers.tick(11_000);
  }
  assert.equal(socket.id, 1);
  mock.timers.tick(5000);
  assert.equal(socket.id, 2);
});

for (const url of ["python.bin", "worker.js"])
  test(`a filter's page isn't taken for ${url}, even from the cache`, async ({ mock }) => {
    let [isFiltered, total] = [true, 0];
    mock.method(globalThis, "fetch", async (_, { cache }) =>
      isFiltered || cache === "force-cache"
        ? new Response("Blocked", { headers: { "Content-Type": "text/html" } })
        : new Response("right"),
    );
    const download = () => downloadAsItIs({ url, bytes: 5 }, (bytes) => (total += bytes));
    await assert.rejects(download, DownloadError);
    isFiltered = false;
    assert.deepEqual([await new Response(await download()).text(), total], ["right", 5]);
  });
