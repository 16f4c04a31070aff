/** The format of a learner's progress: the same in the browser's storage, in a file and under a transfer code. */

/** Days until a quiz question comes back, after each correct answer. */
export const RETURNS_AFTER_DAYS = [1, 3, 8, 20];
export const TABLES = /** @type {const} */ ([
  "steps",
  "quizzes",
  "drills",
  "follow_ups",
  "challenges",
  "cases",
  "plans",
  "lab",
  "practice",
]);
/** The levels that a person can choose for each skill in the debrief of a design case, lowest first. */
export const LEVELS = /** @type {const} */ (["junior", "senior", "staff"]);
const ROWS_MAX = 5000;
/** Keys of steps are `lesson/step@rev`; keys of quiz questions are `lesson/step@rev#question`. */
const STEP_KEY = /^[a-z0-9-]{1,60}\/[a-z0-9-]{1,60}@\d{1,6}$/;
const QUIZ_KEY = /^[a-z0-9-]{1,60}\/[a-z0-9-]{1,60}@\d{1,6}#[a-z0-9-]{1,60}$/;
/** Keys of interview and practice questions, cases and plans are their ids. */
const ID = /^[a-z0-9-]{1,60}$/;
/** Keys of follow-ups are `question/number`. */
const FOLLOW_UP_KEY = /^[a-z0-9-]{1,60}\/\d{1,6}$/;
const DATE = /^\d{4}-\d\d-\d\d$/;
const NAMES_MAX = 500;
/** Keys of challenges are `challenge@rev`. */
const CHALLENGE_KEY = /^[a-z0-9-]{1,60}@\d{1,6}$/;
const COMMANDS_MAX = 10_000;
/** Keys of the lab's stages are their numbers. */
const STAGE_KEY = /^[1-9]\d?$/;
export const CODE_CHARACTERS_MAX = 20_000;

/**
 * @typedef {object} StepRecord
 * @property {boolean} done
 * @property {number} tries wrong answers given
 * @property {number} hints
 * @property {string | null} prediction the first answer to the step's first prediction
 * @property {number} seen how often the step was opened
 * @property {number} at time of the last change, in milliseconds
 */
/**
 * @typedef {object} QuizRecord
 * @property {number} stage correct answers in a row; after the last stage, it counts as learned
 * @property {number | null} due time of the next review; null once it is learned
 * @property {string} correct the right option when it was learned; a review asks the server for today's
 * @property {Record<string, string>} whys
 */
/**
 * @typedef {object} DrillRecord the latest score that a person gave their answer to an interview question
 * @property {number} score points ticked. Up to 0.11.0, this counted the rubric's points that the ticks covered
 * @property {number} of
 * @property {number} at
 * @property {number} times answers scored so far
 * @property {string[]} missed ids of the points left out; older progress names none
 * @property {boolean} [blank] true while no answer to this question has made a point
 */
/** @typedef {{ had: boolean, at: number }} FollowUpRecord whether a person had the answer when they were last asked */
/** @typedef {(typeof LEVELS)[number]} Level */
/** @typedef {{ levels: Record<string, Level>, at: number, times: number }} CaseRecord the latest debrief, by skill */
/**
 * @typedef {object} PlanRecord dates are local ones, such as `2027-01-31`
 * @property {string | null} date the day of the interview; null once the plan is removed
 * @property {number} at when the date was chosen or removed
 * @property {string | null} day the day that `share` is for
 * @property {string[]} share that day's tasks, kept so that they don't change while they're being done
 * @property {number} [minutes] the time that the person has each day; an older plan lacks this and the next two
 * @property {Level | null} [level] the job's level, if they know it
 * @property {string | null} [stack] the system that they'll be asked about, if any
 */
/** @typedef {{ best: number, at: number }} ChallengeRecord the fewest commands, and the time of that attempt */
/** @typedef {{ code: string | null, passed: boolean, hints: number, at: number, others?: string[] }} LabRecord `at` is when the code last changed, and `others` are the versions that it would have replaced */
/**
 * @typedef {object} PracticeRecord
 * @property {string} answer the option's id, which is its position
 * @property {number | null} streak the right answers in a row up to this one; null until its run has ended
 * @property {number} at
 * @property {string} [text] the option's words
 * @property {boolean} [hard] true if the question has its kind's hard case
 * @property {boolean} [mastered] true if this answer earned mastery. Up to 0.4.0, the streak alone decided
 */
/** @typedef {{ version: 1, steps: Record<string, StepRecord>, quizzes: Record<string, QuizRecord>, drills: Record<string, DrillRecord>, follow_ups: Record<string, FollowUpRecord>, challenges: Record<string, ChallengeRecord>, cases: Record<string, CaseRecord>, plans: Record<string, PlanRecord>, lab: Record<string, LabRecord>, practice: Record<string, PracticeRecord> }} Progress */

/** @returns {Progress} */
export const nothing = () => ({
  version: 1,
  steps: {},
  quizzes: {},
  drills: {},
  follow_ups: {},
  challenges: {},
  cases: {},
  plans: {},
  lab: {},
  practice: {},
});

/** Return whether a newer version of the app wrote this progress. @param {any} found */
export const isNewer = (found) => typeof found?.version === "number" && found.version > 1;

/** Return whether this has the outline of progress, whatever its rows are like. @param {unknown} found */
export const isProgress = (found) =>
  isRecord(found) && found.version === 1 && TABLES.every((name) => isRecord(found[name] ?? {}));

/** Return the progress if all of it is valid; otherwise, throw an Error with the reason. @param {any} found */
export function checked(found) {
  if (found === null) return nothing();
  if (!isRecord(found)) throw new Error("it isn’t a list of steps");
  if (found.version !== 1) throw new Error("its version isn’t supported");
  return validRows(found, (reason) => {
    throw new Error(reason);
  });
}

/** Return the rows that are valid. @param {Record<string, any>} found @param {(reason: string) => void} [complain] hears about the others @returns {Progress} */
export function validRows(found, complain = () => {}) {
  /** @template T @param {string} name @param {RegExp} keys @param {(row: Record<string, any>) => T | string} read returns a reason if the row isn't valid */
  function table(name, keys, read) {
    /** @type {Record<string, T>} */
    const valid = {};
    if (!isRecord(found[name] ?? {})) complain(`its ${name} aren’t a table`);
    const rows = Object.entries(found[name] ?? {});
    if (rows.length > ROWS_MAX) complain(`it has more than ${ROWS_MAX} ${name}`);
    for (const [key, row] of rows) {
      const record =
        keys.test(key) && isRecord(row) ? read(row) : `${key.slice(0, 40)} doesn’t belong in its ${name}`;
      if (typeof record === "string") complain(record);
      else valid[key] = record;
    }
    return valid;
  }
  return {
    version: 1,
    steps: table("steps", STEP_KEY, (row) => ({
      done: row.done === true,
      tries: count(row.tries),
      hints: count(row.hints),
      prediction: typeof row.prediction === "string" ? row.prediction.slice(0, 200) : null,
      seen: count(row.seen),
      at: count(row.at),
    })),
    quizzes: table("quizzes", QUIZ_KEY, (row) => ({
      stage: Math.min(count(row.stage), RETURNS_AFTER_DAYS.length),
      due: row.due === null ? null : count(row.due),
      correct: String(row.correct).slice(0, 60),
      whys: isRecord(row.whys)
        ? Object.fromEntries(
            Object.entries(row.whys)
              .slice(0, 20)
              .map(([id, why]) => [id.slice(0, 60), String(why).slice(0, 500)]),
          )
        : {},
    })),
    drills: table("drills", ID, (row) => ({
      score: count(row.score),
      of: count(row.of),
      at: count(row.at),
      times: count(row.times),
      missed: names(row.missed),
      ...(typeof row.blank === "boolean" && { blank: row.blank }),
    })),
    follow_ups: table("follow_ups", FOLLOW_UP_KEY, (row) => ({ had: row.had === true, at: count(row.at) })),
    // No challenge is solved without a command.
    challenges: table("challenges", CHALLENGE_KEY, (row) =>
      Number.isInteger(row.best) && row.best >= 1 && row.best <= COMMANDS_MAX
        ? { best: Number(row.best), at: count(row.at) }
        : "a challenge’s best score isn’t a number of commands",
    ),
    cases: table("cases", ID, (row) => ({
      levels: Object.fromEntries(
        Object.entries(isRecord(row.levels) ? row.levels : {})
          .filter(([skill, level]) => ID.test(skill) && LEVELS.includes(level))
          .slice(0, NAMES_MAX),
      ),
      at: count(row.at),
      times: count(row.times),
    })),
    lab: table("lab", STAGE_KEY, (row) => ({
      code: typeof row.code === "string" ? row.code.slice(0, CODE_CHARACTERS_MAX) : null,
      passed: row.passed === true,
      hints: Math.floor(count(row.hints)),
      at: count(row.at),
      ...(Array.isArray(row.others) && {
        others: row.others.map((code) => String(code).slice(0, CODE_CHARACTERS_MAX)),
      }),
    })),
    practice: table("practice", ID, (row) => ({
      answer: String(row.answer).slice(0, 60),
      streak: row.streak === null ? null : Math.floor(count(row.streak)),
      at: count(row.at),
      ...(typeof row.text === "string" && { text: row.text.slice(0, 60) }),
      ...(typeof row.hard === "boolean" && { hard: row.hard }),
      ...(typeof row.mastered === "boolean" && { mastered: row.mastered }),
    })),
    plans: table("plans", ID, (row) =>
      row.date === null || isDate(row.date)
        ? {
            date: row.date,
            at: count(row.at),
            day: isDate(row.day) ? row.day : null,
            share: names(row.share),
            ...(count(row.minutes) > 0 && {
              minutes: row.minutes,
              level: LEVELS.includes(row.level) ? row.level : null,
              stack: typeof row.stack === "string" && ID.test(row.stack) ? row.stack : null,
            }),
          }
        : "the date of its plan isn’t a date",
    ),
  };
}

/** @param {unknown} value @returns {value is Record<string, any>} */
const isRecord = (value) => typeof value === "object" && value !== null && !Array.isArray(value);

/** @param {unknown} value */
const count = (value) => (typeof value === "number" && Number.isFinite(value) && value >= 0 ? value : 0);

/** @param {unknown} value @returns {string[]} */
const names = (value) =>
  (Array.isArray(value) ? value : [])
    .filter((name) => typeof name === "string" && name.length <= 250)
    .slice(0, NAMES_MAX);

/** Return whether this is a day of the calendar. `Date` alone would read 31 February as a day in March. @param {any} value */
const isDate = (value) =>
  typeof value === "string" && DATE.test(value) && new Date(value).toJSON()?.startsWith(value) === true;
