/** Turns the marks of a sentence, such as `logs` or `votes`, into parts of the diagram. */

/** The topics of a plain lesson that bring the same marks, if their names differ. @type {Record<string, string | string[]>} */
const TOPICS = { terms: "term", votes: ["heartbeat", "majority"], lag: "replay" };
/** More logs than this don't fit as rows. */
export const ROWS_MAX = 5;

/**
 * Return the look for a sentence. There's room for one gauge or chart: the sentence's own, or else its step's.
 * @param {string[] | undefined} marks @param {string} gauge @param {ClusterState | null} state
 * @param {Partial<Page["stage"]["look"]>} step its step's look @returns {Partial<Page["stage"]["look"]>}
 */
export const sentenceLook = (marks, gauge, state, step) => ({
  ...step,
  ...(["", "space-time", "traffic"].includes(gauge) ? {} : { gauge, targets: [] }),
  ...(gauge === "behind" && { gauge: "", targets: ["chart:behind"] }),
  ...(marks && {
    marks,
    topics: marks.flatMap((mark) => TOPICS[mark] ?? mark),
    shows: [...(step.shows ?? []), ...marks],
    logs: ["traffic", "costs"].includes(gauge) ? "work" : logStyleOf(marks, state, step.logs),
    hasRowDetails: marks.includes("lag"),
  }),
  dims: false,
});

/** @param {string[]} marks @param {ClusterState | null} state @param {string} [usual] the step's style */
function logStyleOf(marks, state, usual) {
  if (!marks.includes("lag") && (!marks.includes("logs") || usual === "none")) return "none";
  return usual === "rows" && Object.keys(state?.nodes ?? {}).length <= ROWS_MAX ? "rows" : "columns";
}

/** List the broken promises. If there are none, say that the two everyday ones hold. @param {ClusterState | null} state */
export function promiseLines(state) {
  const verdicts = Object.entries(state?.verdicts ?? {});
  const broken = verdicts.filter(([, { held }]) => held === false);
  const kept = verdicts.filter(([name, { held }]) => held && ["durable", "available"].includes(name));
  return (broken.length > 0 ? broken : kept).map(([, { held, headline, label }]) => ({
    tone: held ? "good" : "bad",
    words: `${held ? "✓" : "✗"} ${headline || label}`,
  }));
}
