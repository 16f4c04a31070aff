/** The paths that messages take from circle to circle. */
import { replicaOf } from "../../core/state.js";
import { dialectOf } from "../../core/vocabulary.js";
import { sharedCutX } from "../cluster/lanes.js";
import { answerPath, clientPath, isClient, lanePath } from "../layout/wires.js";
import { readAnsweredBy } from "../reads/reading.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { Route } from "./messages.js" */

const ANSWERS = new Set(["reply", "vote", "fetch", "connect"]);

/** @param {MessageState} message */
export const isAnswer = ({ kind }) => ANSWERS.has(kind);

/**
 * Return the lane of a message between nodes. A speaker that has moved takes its messages along. One that has
 * fallen silent leaves them where they were.
 * @param {ClusterState} state @param {MessageState} message
 */
export function laneOf(state, message) {
  const speaker = isAnswer(message) ? message.target : message.source;
  return (state.nodes[speaker] && replicaOf(state, speaker).lane) ?? message.lane ?? 0;
}

/** Return the path between a node and a client or actor, or null if either end has left. @param {ClusterState} state @param {Layout} layout @param {MessageState} message */
function outsidePath(state, layout, message) {
  const { source, target } = message;
  if (readAnsweredBy(state, message) && source in layout.nodes && !layout.look.isSketch)
    return answerPath(layout, target, source);
  const [actor, node] = source in layout.others ? [source, target] : [target, source];
  if (actor in layout.others) {
    const path = dialectOf(state).actorPath?.(state, layout, actor, node) ?? null;
    return actor === source ? path : (path?.reverse() ?? null);
  }
  if (isClient(source)) return layout.nodes[target] ? clientPath(layout, source, target) : null;
  if (isClient(target)) return layout.nodes[source] ? clientPath(layout, target, source).reverse() : null;
  return null;
}

/** Return where a message travels. @param {ClusterState} state @param {Layout} layout @param {MessageState} message @param {number} lane @returns {Route} */
export function routeOf(state, layout, message, lane) {
  const { source, target } = message;
  if (!layout.nodes[source] || !layout.nodes[target])
    return { path: outsidePath(state, layout, message), isCut: false };
  const isInbound = isAnswer(message) || ("routine" in message && target === state.leaders[0]);
  const [speaker, listener] = isInbound ? [target, source] : [source, target];
  const path = lanePath(layout, lane, speaker, listener);
  if (isInbound) path.reverse();
  // One that was under way when its link was cut dies where it is.
  if (!message.is_sent_into_cut) return { path, isCut: false };
  // It's lost at the mark of the cut: on the lane, or at the listener's drop.
  const cutX = sharedCutX(state, layout, speaker, listener);
  const cut = cutX === null ? path[1] : { x: cutX, y: path[1].y };
  return { path: [...path.slice(0, isInbound && cutX !== null ? 2 : 1), cut], isCut: true };
}
