/** The table of what each run has cost and lost. */
import { byId, make, upTo } from "../../core/dom.js";
import { duration, number } from "../../core/phrases.js";

const latency = (/** @type {number | null} */ us) => (us === null ? "–" : duration(us));

/** Each figure's title, its words, and when it's bad news. @type {[string, (figures: Figures, nowUs: number) => string, ((figures: Figures) => boolean)?][]} */
export const FIGURES = [
  ["Writes told OK", ({ acknowledged }) => number(acknowledged)],
  ["Told OK, then lost", ({ lost }) => number(lost), ({ lost }) => lost > 0],
  ["Stale reads", ({ stale_reads }) => number(stale_reads), ({ stale_reads }) => stale_reads > 0],
  ["Median write", ({ write_median_us }) => latency(write_median_us)],
  ["95% of writes within", ({ write_p95_us }) => latency(write_p95_us)],
  [
    "Requests that got an OK",
    ({ answered, ended }) => (ended === 0 ? "–" : `${number(answered)} of ${number(ended)}`),
  ],
  [
    "Without a leader",
    ({ leaderless_us, leaderless_since_us }, nowUs) =>
      duration(leaderless_us + (leaderless_since_us === null ? 0 : nowUs - leaderless_since_us)),
  ],
  ["Messages", ({ messages }) => number(messages)],
];

/** A wide window has a row for each run, and a narrow one a column. */
export const narrow = upTo("narrow");

/** @param {Record<string, Figures>} figures by run @param {number} nowUs */
export function showFigures(figures, nowUs) {
  const table = byId("figures");
  const runs = Object.values(figures);
  const words = runs.map((run) => [run.title, ...FIGURES.map(([, say]) => say(run, nowUs))]);
  const said = JSON.stringify([words, narrow.matches]);
  if (table.dataset.said === said) return;
  table.dataset.said = said;
  const [ofFigure, ofRun] = narrow.matches ? ["row", "col"] : ["col", "row"];
  const byRun = [
    [make("td"), ...FIGURES.map(([title]) => make("th", { scope: ofFigure }, title))],
    ...words.map(([title, ...values], run) => [
      make("th", { scope: ofRun }, title),
      ...FIGURES.map(([figure, , isBad], place) =>
        make("td", { "data-figure": figure, className: isBad?.(runs[run]) ? "bad" : "" }, values[place]),
      ),
    ]),
  ];
  const lines = narrow.matches ? byRun[0].map((_, place) => byRun.map((cells) => cells[place])) : byRun;
  const [head, ...rows] = lines.map((cells) => make("tr", ...cells));
  table.replaceChildren(table.children[0], make("thead", head), make("tbody", ...rows));
}
