/** The requests of a homework's pages. Codes and secrets travel in the body, so that no log or referrer has them. */
import { request } from "../core/connection.js";

/** @typedef {{ says: string, reason: "gone" | "closed" | "changed" | "replaced" | "taken" | "unnamed" | "invalid" | "other" }} HomeworkRefusal */

/** @type {HomeworkRefusal} */
const NO_ANSWER = { says: "The server isn’t responding. Try again in a moment.", reason: "other" };

/**
 * Send a request, and return its answer. Throws an error whose message is for the visitor, with a `reason`.
 * @template {HomeworkAction} A @param {A} action @param {HomeworkRequestFor<A>} fields @param {AbortSignal} [signal]
 * @returns {Promise<HomeworkAnswerTo<A>>}
 */
export async function ask(action, fields, signal) {
  const options = { method: "POST", body: JSON.stringify(fields), signal };
  const answer = await request(`homework/${action}.json`, options)
    .then((/** @type {Response} */ response) => response.json())
    .catch(() => ({ error: NO_ANSWER }));
  if (answer.ok) return answer;
  const { says, reason } = answer.error ?? NO_ANSWER;
  throw Object.assign(new Error(says), { reason });
}
