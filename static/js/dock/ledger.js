/** The server's ledger: where the newest writes went, and the lost ones, which the run's state soon forgets. */
import { flushedWords, positionWords, seconds, termWords } from "../core/vocabulary.js";

const REFRESH_MS = 700;

export class Ledger {
  /** By operation. @type {Map<number, LifeLine>} */
  lines = new Map();
  #run = -1;
  #asked = "";
  #isResting = false;

  /** @param {Page} page @param {() => void} redraw */
  constructor(page, redraw) {
    this.page = page;
    this.redraw = redraw;
  }

  /** Ask again if the run has moved on. */
  async update() {
    const { store, connection } = this.page;
    const { run, sequence } = store;
    if (run !== this.#run) [this.#run, this.lines] = [run, new Map()];
    if (this.#isResting || this.#asked === `${run} ${sequence}`) return;
    [this.#asked, this.#isResting] = [`${run} ${sequence}`, true];
    const { lines } = await connection.ledger();
    if (lines && run === store.run) this.lines = new Map(lines.map((line) => [line.operation, line]));
    this.redraw();
    setTimeout(() => {
      this.#isResting = false;
      this.redraw();
    }, REFRESH_MS);
  }

  /** Return the writes that had been lost by a time. @param {number} us */
  lostBy(us) {
    return [...this.lines.values()].filter(({ lost_us = Infinity }) => lost_us <= us);
  }
}

/** @param {number | null} atUs @param {number} us */
const isBy = (atUs, us) => atUs !== null && atUs <= us;

/** Return the nodes that have a write at a time. @param {LifeLine} line @param {number} us */
export function holdersOf({ entries }, us) {
  const copies = entries.flatMap((entry) => Object.entries(entry.copies));
  const kept = copies.filter(([, copy]) => isBy(copy.received_us, us) && !isBy(copy.gone_us, us));
  return [...new Set(kept.map(([node]) => node))].sort();
}

/** Describe a write's way through the logs up to a time. @param {ClusterState} state @param {LifeLine} line @param {number} us */
export function pathOf(state, line, us) {
  const stages = (/** @type {Record<string, number | null>} */ times) =>
    Object.entries(times)
      .filter(([, atUs]) => isBy(atUs, us))
      .map(([stage, atUs]) => `${stage} at ${seconds(state, Number(atUs))}`)
      .join(", ");
  const lines = [];
  for (const { index, term, created_by, created_us, committed_us, copies } of line.entries) {
    if (created_us > us) continue;
    const place = `${positionWords(state, index)}${termWords(state, term, ", ")}`;
    const times = { [`Logged by ${created_by} (${place})`]: created_us, "OK sent": line.confirmed_us };
    lines.push(`${stages(times)}, ${stages({ committed: committed_us }) || "not committed"}.`);
    for (const [node, copy] of Object.entries(copies).sort()) {
      const words = stages({
        received: copy.received_us,
        [flushedWords(state)]: copy.flushed_us,
        applied: copy.applied_us,
        [`dropped (${copy.gone_because})`]: copy.gone_us,
      });
      if (words) lines.push(`${node}: ${words}.`);
    }
  }
  if (line.surprise && isBy(line.returned_us, us)) lines.push(line.surprise);
  return lines;
}
