/**
 * The worker that runs a learner's code, in the frame of `server/hosts/web/lab/sandbox.py`. It can't load anything, so
 * the page gives it all of Python's files. It answers each request once, and otherwise says nothing.
 */
import { intercept } from "../site/download.js";
import { loadPython } from "../site/python.js";

/** How long the worker goes on with one request before it reports progress. */
const SLICE_MS = 100;
const GIVEN = "given:/";
/** A site's archive is compiled, and has an import hook to read it. A server's holds sources. */
const START = `
import gc, sys
gc.disable()
if "sitecustomize" in sys.modules:
    sys.modules["sitecustomize"].archives.read("/program.zip")
else:
    import zipfile
    zipfile.ZipFile("/program.zip").extractall("/app")
    sys.path.insert(0, "/app")
from server.teaching.lab import worker
gc.freeze()
gc.enable()
worker
`;

/** The module `server.teaching.lab.worker`. @type {any} */
let lab;
/** The check that's under way: a generator of its progress and, last, its verdict. @type {any} */
let checking = null;

/** @param {Record<string, ArrayBuffer>} given */
async function start(given) {
  const named = Object.entries(given);
  intercept(
    GIVEN,
    Object.fromEntries(named.map(([name, bytes]) => [name, Promise.resolve(new Response(bytes))])),
  );
  const files = Object.fromEntries(
    named.map(([name, { byteLength }]) => [name, { url: GIVEN + name, bytes: byteLength }]),
  );
  const script = encodeURIComponent(new TextDecoder().decode(given["pyodide.js"]));
  const ignore = () => {};
  const pyodide = await loadPython(
    files,
    ignore,
    () => import(`data:text/javascript;charset=utf-8,${script}`),
    {
      env: { PYTHONHASHSEED: "0", PYTHONNODEBUGRANGES: "1" },
      stdout: ignore,
      stderr: ignore,
    },
  );
  lab = pyodide.runPython(START);
  return {};
}

function proceed() {
  const untilMs = performance.now() + SLICE_MS;
  let found;
  do found = JSON.parse(checking.next().value);
  while (!found.outcome && performance.now() < untilMs);
  return found;
}

/** @type {Record<string, (...values: any[]) => unknown>} */
const REQUESTS = {
  start,
  check(source, stage) {
    checking?.destroy();
    checking = lab.checking(source, stage);
    return proceed();
  },
  proceed,
  play: (source, isFromFailure) => JSON.parse(lab.play(source, isFromFailure)),
  advance: (untilUs) => JSON.parse(lab.advance(untilUs)),
  command: (line) => JSON.parse(lab.command(line)),
};

self.onmessage = ({ ports: [port] }) => {
  self.onmessage = null;
  port.onmessage = async ({ data: [name, ...values] }) => {
    try {
      port.postMessage(await REQUESTS[name](...values));
    } catch (problem) {
      port.postMessage({ crashed: String(problem).slice(-2000) });
    }
  };
};
