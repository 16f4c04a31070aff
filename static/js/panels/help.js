// @ts-check
/** Help: keys, diagram symbols, and the command language as the server describes it. */
import { request } from "../core/connection.js";
import { loadStyles, make, makeButton, showDialog } from "../core/dom.js";

await loadStyles(new URL("../../css/windows.css", import.meta.url));

/** @typedef {{ form: string, examples: string[], says: string }} CommandRow */

/** @param {Page} page @param {KeyHelp[]} keys @param {{ get(): boolean, set(isOn: boolean): void }} keysAreOn */
export function openHelp(page, keys, keysAreOn) {
  const commands = make("div", { className: "help-commands" }, hint("Loading the commands…"));
  const head = make("div", { className: "help-head" }, make("h2", { id: "help-title" }, "Help"));
  const dialog = make(
    "dialog",
    { className: "help", "aria-labelledby": "help-title" },
    head,
    make(
      "div",
      { className: "help-body" },
      keySection(keys, keysAreOn),
      diagramSection(),
      make("section", {}, make("h3", {}, "Commands"), commands),
    ),
  );
  head.append(makeButton("Close", () => dialog.close()));
  showDialog(dialog);
  void showCommands(page, commands);
}

/** @param {string} words */
const hint = (words) => make("p", { className: "hint" }, words);

/** @param {KeyHelp[]} keys @param {{ get(): boolean, set(isOn: boolean): void }} keysAreOn */
function keySection(keys, keysAreOn) {
  const rows = keys.map(({ keys: names, says }) =>
    make("div", { className: "key-row" }, make("dt", {}, make("kbd", {}, names)), make("dd", {}, says)),
  );
  const box = make("input", { type: "checkbox", checked: keysAreOn.get() });
  box.addEventListener("change", () => keysAreOn.set(box.checked));
  return make(
    "section",
    {},
    make("h3", {}, "Keys"),
    make("dl", { className: "keys" }, ...rows),
    make("label", { className: "check" }, box, "Use single-key shortcuts (Ctrl K always works)"),
  );
}

function diagramSection() {
  const lines = [
    "Click a node, link, message or client, or press Enter on it, to see what you can do to it.",
    "The ring around a follower is its election timer. Every heartbeat refills it; when it runs out, the follower starts an election.",
    "Each cell in a log is one entry: dashed means in memory, solid on disk, ✓ committed, and a green bar means it can be read.",
    "“+14” on a message means 14 more entries. “✓137” means the follower has everything up to entry 137. “–” in a log is a new leader’s empty entry.",
    "To lose an acknowledged write: choose Async, cut the leader’s links, write, then kill the leader. Slow links aren’t enough: copies already sent still arrive.",
    "A speech bubble means the client was told OK. A red, dashed entry labelled “OK, then lost” is a broken promise.",
    "A crown marks the leader, and a hollow crown one that has been replaced. ✗ marks a dead node or a lost message, ‖ a paused node.",
    "Orange is for the leader and writes, blue for followers and reads, purple for elections.",
  ];
  return make(
    "section",
    {},
    make("h3", {}, "The diagram"),
    make("ul", {}, ...lines.map((line) => make("li", {}, line))),
  );
}

/** @param {Page} page @param {HTMLElement} host */
async function showCommands(page, host) {
  try {
    const response = await request("language.json");
    if (!response.ok) throw new Error(response.statusText);
    const { commands } = /** @type {{ commands: CommandRow[] }} */ (await response.json());
    host.replaceChildren(
      ...commands.map(({ form, examples, says }) =>
        make(
          "div",
          { className: "command-row" },
          make("code", {}, form),
          make("p", {}, says),
          make("p", { className: "examples" }, ...examples.map((example) => tryButton(page, example))),
        ),
      ),
    );
  } catch {
    host.replaceChildren(hint("Couldn’t load the list of commands."));
  }
}

/** @param {Page} page @param {string} example */
const tryButton = (page, example) =>
  makeButton(example, () => void page.send(example), {
    className: "button example",
    title: "Send this command",
  });
