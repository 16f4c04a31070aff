/** Finds the stretches of a run that a figure draws as bands: its failovers, and its times with several leaders. */

/** @import { Flight, SpaceTime } from "./model.js" */
/** @typedef {{ fromUs: number, toUs: number, lanes: string[] }} Stretch it ends at `Infinity` while it goes on */
/** @typedef {Stretch & { flights: Flight[] }} Failover its lanes are those on the winner's side */

const STOPS = ["kill", "stop", "pause"];

/** @param {Flight} flight */
export const isVote = ({ kind }) => kind.startsWith("vote");
/** Return whether a message neither belongs to an operation, nor explains why a node steps down or discards a write. @param {Flight} flight */
export const isControl = ({ operations, isDecisive, isUnanswered, snapshot_index }) =>
  operations.length === 0 && !isDecisive && !isUnanswered && snapshot_index === undefined;

/**
 * Return the failovers in which some of these messages were sent. A failover lasts from the leader's crash, or from
 * the cut that it's behind, until another node leads. A planned switchover and a leader's restart are none.
 * @param {SpaceTime} model @param {Flight[]} flights @param {number} untilUs @returns {Failover[]}
 */
export function failoversOf(model, flights, untilUs) {
  const starts = model.signs.filter(({ kind, at_us }) => kind === "leader" && at_us <= untilUs);
  const control = flights.filter(isControl);
  const spanBefore = (/** @type {string} */ lane, /** @type {number} */ us) =>
    model.lanes.get(lane)?.segments.findLast(({ from_us }) => from_us < us);
  const leadsUntil = (/** @type {string} */ lane, /** @type {number} */ us) =>
    spanBefore(lane, us)?.role === "leader" && spanBefore(lane, us)?.condition === "up";
  return [...starts, undefined].flatMap((start, place) => {
    const [sinceUs, toUs] = [starts[place - 1]?.at_us ?? -1, start?.at_us ?? Infinity];
    const isBefore = (/** @type {{ at_us: number }} */ { at_us }) =>
      at_us > sinceUs && at_us <= Math.min(toUs, untilUs);
    const signs = model.signs.filter(isBefore);
    const down = signs.findLast(({ kind, lane, at_us }) => STOPS.includes(kind) && leadsUntil(lane, at_us));
    const isOver = signs.some(
      ({ kind, lane, at_us }) => kind === "resume" && lane === down?.lane && at_us > down.at_us,
    );
    const { at_us: cutUs = -1, cuts = [] } =
      model.networks.findLast(({ at_us }) => at_us <= Math.min(toUs, untilUs)) ?? {};
    const cutOff = cuts
      .flatMap((cut) => cut.split(">"))
      .find((lane) => cutUs > sinceUs && leadsUntil(lane, cutUs));
    const [old, fromUs] = down && !isOver ? [down.lane, down.at_us] : [cutOff, cutUs];
    const own = control.filter(({ sent_us }) => sent_us >= fromUs && sent_us < toUs);
    // Until somebody wins, only a crash and a vote show that a failover is under way.
    const isFailover = start ? own.length > 0 && old !== start.lane : old === down?.lane && own.some(isVote);
    if (!old || !isFailover) return [];
    const isUp = (/** @type {string} */ id) => spanBefore(id, Math.min(toUs, untilUs))?.condition === "up";
    const lanes = [...model.lanes.keys()].filter(
      (id) => id !== old && isUp(id) && !cuts.includes(`${start?.lane}>${id}`),
    );
    return { fromUs, toUs, lanes, flights: own };
  });
}

/** Return the stretches in which several running nodes act as the leader. @param {SpaceTime} model @param {number} untilUs */
export function splitBrainsOf(model, untilUs) {
  const spans = [...model.lanes.values()].flatMap(({ id, segments }) =>
    segments.flatMap((each) => (each.role === "leader" && each.condition === "up" ? { id, ...each } : [])),
  );
  const timesUs = new Set(spans.flatMap(({ from_us, to_us }) => [from_us, to_us]));
  /** @type {Stretch[]} */
  const stretches = [];
  for (const us of [...timesUs].filter((each) => each <= untilUs).sort((a, b) => a - b)) {
    const lanes = spans.filter(({ from_us, to_us }) => from_us <= us && us < to_us).map(({ id }) => id);
    const open = stretches.find(({ toUs }) => toUs === Infinity);
    if (String(open?.lanes) === String(lanes)) continue;
    if (open) open.toUs = us;
    if (lanes.length > 1) stretches.push({ fromUs: us, toUs: Infinity, lanes });
  }
  return stretches;
}
