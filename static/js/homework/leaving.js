/** Leaving a computer, and the work of a record that's no longer open in it. Only a student's own press removes any. */
import "../header/header.js";
import { confirmed } from "../core/choice.js";
import { byId, make, makeButton, saveFile } from "../core/dom.js";
import { fileOf } from "../lab/work-file.js";
import { adoptLabRows, labRowsOf } from "../lab/work.js";
import { syncMirror } from "../learner/mirror.js";
import { adoptChanges, undoChanges } from "../learner/student-progress.js";
import { forgetStudent, moveScope, studentsOf } from "./identity.js";
import { replaceKey } from "./outbox.js";
import { saying } from "./words.js";

/** @import { StudentIdentity } from "./identity.js" */

/** Save a student's lab code as a file, if they have any, and return a sentence that says so. @param {string} scope */
function saveCode(scope) {
  const [text, name] = [fileOf(labRowsOf(scope)), `lab-${scope.replace(".", "-").slice(0, -1)}.py`];
  if (text === "") return "";
  saveFile(name, new Blob([text], { type: "text/x-python" }));
  return `The lab code goes too, so we’ve downloaded it as follow-the-leader-${name}. Keep that file: “Open file” in the lab brings the code back.`;
}

/** Save a student's code, and resolve to whether they agree to go. @param {StudentIdentity} student @param {string} title @param {string} says @param {string} act */
export async function mayForget({ label, scope }, title, says, act) {
  const goes = `This browser forgets ${label}, and removes the progress and explanations from this homework.`;
  const saved = fileOf(labRowsOf(scope));
  const agrees = await confirmed(title, [says, goes, saveCode(scope)].filter(Boolean).join("\n\n"), act);
  if (agrees && fileOf(labRowsOf(scope)) !== saved) saveCode(scope); // They've gone on in another tab.
  return agrees;
}

/** Remove what was done under a student's identity, here and in the server's copy. @param {StudentIdentity} student */
export async function forget(student) {
  undoChanges(student.scope);
  forgetStudent(student.scope);
  // If the server is slow, the next page sends the change.
  await Promise.race([syncMirror(), new Promise((resolve) => setTimeout(resolve, 2000))]);
}

/**
 * Offer the work of the students whose records this browser can't open any more.
 * @param {string} code @param {StudentIdentity | null} current @param {(says: string) => unknown} changed
 */
export function drawFormerStudents(code, current, changed) {
  const former = studentsOf(code).filter(({ scope }) => scope !== current?.scope);
  const panels = former.map((student) => {
    const hasCode = fileOf(labRowsOf(student.scope)) !== "";
    const adopt = (/** @type {StudentIdentity} */ { scope, key }) => {
      adoptLabRows(student.scope, scope);
      adoptChanges(student.scope, scope);
      replaceKey(student.key, key);
      moveScope(student.scope, scope);
      changed("Your earlier lab code and explanations are now part of this record. Its steps begin again.");
    };
    const leave = saying("former-says", async () => {
      if (!(await mayForget(student, "Remove this work?", "", "Remove"))) return;
      await forget(student);
      changed("That work has been removed from this browser.");
    });
    return make(
      "section.panel-box",
      make("h2", "Earlier work of ", make("bdi", student.label)),
      make(
        "p",
        `That record is no longer open here, but this browser still has ${hasCode ? "the lab code and whatever else" : "whatever"} was written for it.`,
      ),
      make(
        "div.ways",
        current ? makeButton("It’s mine: use it here", () => adopt(current)) : "",
        hasCode ? makeButton("Save the lab code", () => saveCode(student.scope)) : "",
        makeButton(current ? "Remove it" : "Leave this computer", leave),
      ),
    );
  });
  byId("former").replaceChildren(...panels);
}

// The page of a homework that has been deleted has nothing else to do.
const { gone } = byId("former").dataset;
if (gone) drawFormerStudents(gone.replace(/[\s-]/g, "").toUpperCase(), null, () => location.reload());
