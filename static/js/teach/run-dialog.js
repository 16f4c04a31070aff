/** The editor's dialog for adding a run: from the playground, a link or a scenario file. */
import { byId, setText } from "../core/dom.js";
import { notText, textIn } from "../core/text-file.js";
import { BYTES_MAX, described } from "./draft.js";
import { runItem } from "./run-panel.js";

/** @import { Fields } from "./draft.js" */

/** Return a function that opens the dialog. @param {(fields: Fields) => void} add */
export function offerRuns(add) {
  const dialog = /** @type {HTMLDialogElement} */ (byId("run-dialog"));
  const [link, file] = ["run-link", "run-file"].map((id) => /** @type {HTMLInputElement} */ (byId(id)));

  /** A run that can't be shown stays here, with the reason. @param {() => Promise<Fields>} read */
  const take = async (read) => {
    setText(byId("run-says"), "");
    try {
      const fields = await read();
      const { problem } = await described(fields);
      if (problem) throw new Error(problem);
      if (!dialog.open) return; // It has been cancelled, or this is the second of two presses.
      dialog.close();
      link.value = "";
      add(fields);
    } catch (problem) {
      setText(byId("run-says"), /** @type {Error} */ (problem).message);
    }
  };
  byId("run-form").onsubmit = () => (void take(() => runItem(link.value.trim())), false);
  file.onchange = () =>
    take(async () => {
      const [chosen] = file.files ?? [];
      file.value = "";
      if (chosen.size > BYTES_MAX)
        throw new Error(`${chosen.name} is larger than ${BYTES_MAX / 1024} KiB, a whole lecture’s limit.`);
      const text = await textIn(chosen);
      if (text === null) throw new Error(notText(chosen));
      return { scenario_file: text };
    });
  byId("run-close").onclick = () => dialog.close();
  return () => (setText(byId("run-says"), ""), dialog.showModal());
}
