/** Transfers progress between devices: the server keeps it for some days under a code, which is typed in on the other device. */
import { request } from "../core/connection.js";
import { make } from "../core/dom.js";
import { imported } from "../learner/progress-file.js";
import { NEWER_VERSION, fromNewerVersion, isEmpty, load } from "../learner/progress.js";

const NO_ANSWER = "The server didn’t answer. Nothing was changed.";
const BYTES_MAX = 128 * 1024;
const TOO_LARGE = `Your progress is larger than ${BYTES_MAX / 1024} KiB, too large for a code. Save it to a file instead.`;

const find = (/** @type {string} */ id) => document.getElementById(id);

/** Set up the button and the form. @param {() => void} whenAdded */
export function offerCode(whenAdded) {
  const take = /** @type {HTMLButtonElement | null} */ (find("take-code"));
  const form = /** @type {HTMLFormElement | null} */ (find("code-form"));
  const field = /** @type {HTMLInputElement | null} */ (find("code"));
  const says = find("code-says");
  const given = find("code-given");
  if (!take || !form || !field || !says || !given) return;
  const say = (/** @type {string} */ text) => given.replaceChildren(make("p.hint", text));
  take.addEventListener("click", async () => {
    const progress = load();
    const text = JSON.stringify(progress);
    if (fromNewerVersion()) return say(NEWER_VERSION);
    if (isEmpty(progress)) return say("You have no progress to transfer yet.");
    if (new Blob([text]).size > BYTES_MAX) return say(TOO_LARGE);
    take.disabled = true;
    const answer = await ask("progress", text);
    take.disabled = false;
    if (!answer?.ok) return say(answer?.error.says ?? NO_ANSWER);
    say(
      `Enter this code on this page on your other device. It works for ${answer.days} days and covers your progress up to now. Anyone who has the code can load that progress.`,
    );
    given.prepend(make("p.code", `${answer.code.slice(0, 4)} ${answer.code.slice(4)}`));
  });
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    const answer = await ask("progress/fetch", JSON.stringify({ code: field.value }));
    if (!answer?.ok) {
      says.textContent = answer?.error.says ?? NO_ANSWER;
      return;
    }
    says.textContent = imported(JSON.stringify(answer.progress), "This code");
    field.value = "";
    whenAdded();
  });
}

/** @template {string} P @param {P} path @param {string} body */
const ask = (path, body) =>
  request(path, { method: "POST", body, headers: { "Content-Type": "application/json" } })
    .then((response) => response.json())
    .catch(() => null);
