/** The votes and the runs so far, and the end of the lecture. */
import { confirmed } from "../../core/choice.js";
import { address } from "../../core/connection.js";
import { byId, make } from "../../core/dom.js";
import { counted } from "../../core/phrases.js";
import { words } from "../../core/word-marks.js";
import { runList } from "../runs.js";
import { redraw } from "./redraw.js";

/** @param {HallAct} act */
export function offerEnding(act) {
  const says = "This ends it on the projector and on every phone. The counts stay.";
  byId("end").onclick = async () => (await confirmed("End the lecture?", says, "End it")) && act("end");
}

/** @param {ConsoleDocument} doc @param {boolean} isCovered */
export function drawResults({ results: all, runs, slide, csv, ended }, isCovered) {
  const secret = isCovered && !ended && slide.answer === null ? slide.question?.ask : null;
  const results = all.filter(({ question }) => question !== secret);
  byId("end").hidden = ended;
  byId("resume").hidden = !ended;
  byId("no-results").hidden = results.length + runs.length > 0;
  redraw(byId("runs"), runs, () => runList(runs));
  byId("csv").setAttribute("href", address(csv));
  redraw(byId("results"), results, () =>
    results.map(({ question, rounds, right, link, earlier_session: session }) => {
      const scores = rounds.flatMap((counts) => {
        const total = counts.reduce((sum, count) => sum + count, 0);
        if (total && right.length === 0) return counted(total, "answer");
        const correct = right.reduce((sum, option) => sum + counts[option - 1], 0);
        return total ? `${Math.round((100 * correct) / total)}% right, of ${counted(total, "answer")}` : [];
      });
      const run = link
        ? make("a", { href: address(link.replace(/^\//, "")), target: "_blank" }, "Open the run")
        : "";
      return make(
        "li",
        make("p", session ? make("span.hint", `Earlier session ${session} · `) : "", ...words(question)),
        make("b", scores.join("; then ") || "Nobody voted"),
        " ",
        run,
      );
    }),
  );
}
