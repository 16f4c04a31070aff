/** Help: keys, diagram symbols, and the command language as the server describes it. */
import { address, request } from "../../core/connection.js";
import { make, makeButton, showDialog } from "../../core/dom.js";
import { MARKS, PLAIN_MARKS } from "../../diagram/legend/marks.js";

/** @param {Page} page @param {KeyHelp[]} keys @param {{ get(): boolean, set(isOn: boolean): void }} keysAreOn */
export function openHelp(page, keys, keysAreOn) {
  const commands = make("div.help-commands", make("p.hint", "Loading the commands…"));
  const head = make("div.help-head", make("h2", { id: "help-title", tabIndex: -1, autofocus: true }, "Help"));
  const dialog = make(
    "dialog.help",
    { "aria-labelledby": "help-title" },
    head,
    make(
      "div.help-body",
      keySection(keys, keysAreOn),
      make("div", diagramSection(), barSection()),
      markSection(),
      make("section", make("h3", "Commands"), commands),
    ),
  );
  // A replay and a course platform's package have no manual. A new tab keeps the run in view, and leaves a frame.
  if (document.body.dataset.page !== "replay" && !globalThis.site?.isCourse)
    head.append(
      make("span.spring"),
      make("a.button", { href: address("manual"), target: "_blank" }, "Manual"),
    );
  head.append(makeButton("Close", () => dialog.close()));
  showDialog(dialog);
  void showCommands(page, commands);
}

/** @param {KeyHelp[]} keys @param {{ get(): boolean, set(isOn: boolean): void }} keysAreOn */
function keySection(keys, keysAreOn) {
  const rows = keys.map(({ keys: names, says }) =>
    make("div.key-row", make("dt", make("kbd", names)), make("dd", says)),
  );
  const box = make("input", { type: "checkbox", checked: keysAreOn.get() });
  box.addEventListener("change", () => keysAreOn.set(box.checked));
  return make(
    "section",
    make("h3", "Keys"),
    make("dl.keys", ...rows),
    make("label.check", box, "Use single-key shortcuts (Ctrl K and Ctrl Z always work)"),
  );
}

const diagramSection = () =>
  listSection("The diagram", [
    "Click a node, link, message or client, or press Enter on it, to see what you can do to it.",
    "To lose an acknowledged write: choose Async, write, and kill the leader before its copies leave. Copies that have left still arrive, unless you cut their links.",
  ]);

function markSection() {
  const marks = [...PLAIN_MARKS, ...MARKS];
  const rows = new Map(marks.map(([selector, words]) => [selector, make("li", make("p", words))]));
  import("../../diagram/legend/samples.js")
    .then(({ drawSamples }) => drawSamples([...rows.keys()]))
    .then((pictures) => {
      pictures.forEach((picture, selector) => rows.get(selector)?.prepend(make("span", picture)));
      // The pictures push the commands down, and the keyboard may be on one already.
      document.querySelector(".help-commands :focus-visible")?.scrollIntoView({ block: "nearest" });
    })
    .catch(() => {}); // Without the server, the words still say what each mark looks like.
  return make("section", make("h3", "Marks"), make("ul.help-marks", ...rows.values()));
}

const barSection = () =>
  listSection("Going back and looking closer", [
    "Undo takes back the last thing you did, even Start over, and the run goes on from there.",
    "Drag the timeline to see an earlier moment. If you act there, the run continues from that moment.",
    "The chip beside the timeline says whether the cluster has kept its promises. Press it for the full list.",
    "Inspect has the full narration, the requests, logs and charts. Press the speed for stepping and slow motion.",
  ]);

/** @param {string} title @param {string[]} lines */
const listSection = (title, lines) =>
  make("section", make("h3", title), make("ul", ...lines.map((line) => make("li", line))));

/** @param {Page} page @param {HTMLElement} host */
async function showCommands(page, host) {
  try {
    const response = await request("language.json");
    if (!response.ok) throw new Error(response.statusText);
    const { commands } = await response.json();
    host.replaceChildren(
      ...commands.map(({ form, examples, says }) =>
        make(
          "div.command-row",
          make("code", form),
          make("p", says),
          make("p.examples", ...examples.map((example) => tryButton(page, example))),
        ),
      ),
    );
  } catch {
    host.replaceChildren(make("p.hint", "Couldn’t load the list of commands."));
  }
}

/** @param {Page} page @param {string} example */
const tryButton = (page, example) =>
  makeButton(example, () => void page.send(example), {
    className: "button example",
    title: "Send this command",
  });
