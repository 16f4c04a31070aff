/** The controls of a cluster whose nodes run one of our programs: all of them lead, or none does. */
import { byId, make } from "../../core/dom.js";
import { programOf } from "../../core/state.js";
import { fill } from "./fields.js";
import { restartWith } from "./restart.js";

const QUORUMS = { "write-quorum": ["Write quorum", "W"], "read-quorum": ["Read quorum", "R"] };

export class ProgramPanel {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    const quorums = make("div.quorums");
    this.choices = Object.entries(QUORUMS).map(([name, [words, letter]]) => {
      const select = make("select", {
        id: name,
        ariaLabel: `${words} ${letter}`,
        title: "Changing this starts a new cluster.",
      });
      select.addEventListener("change", () => restartWith(page, { [name]: Number(select.value) }));
      quorums.append(
        make(
          "div.labelled",
          make("label", { htmlFor: name }, make("span.wide-only", `${words} `), letter),
          select,
        ),
      );
      return select;
    });
    // A new cluster would end a lesson.
    if (page.store.lesson === null) byId("node-stepper").before(quorums);
  }

  /** @param {ClusterState} state */
  draw(state) {
    const program = programOf(state);
    if (!program) return void delete document.body.dataset.program;
    document.body.dataset.program = program;
    const counts = Object.keys(state.nodes).map((_, place) => [`${place + 1}`, `${place + 1}`]);
    for (const select of this.choices) fill(select, counts, String(state.settings[select.id]));
  }
}
