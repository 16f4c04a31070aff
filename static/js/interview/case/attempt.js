/** One attempt at a case: how far the candidate is, and what they asked and chose. It survives a reload. */
import { LEVELS } from "../../learner/progress-format.js";

/**
 * @typedef {object} Attempt
 * @property {string} stage
 * @property {string[]} done the stages that were finished, not skipped
 * @property {number} reached the place of the furthest stage
 * @property {Record<string, number>} usedMs the time spent in each stage
 * @property {boolean} hasQuestions whether the candidate has thought of their own questions
 * @property {string[]} asked facts, in the order of asking
 * @property {Record<string, string>} design the option picked for each choice
 * @property {number} choice the place of the choice shown
 * @property {number | null} guessMs
 * @property {boolean} hasRun whether the estimate has been measured
 * @property {number} step the step of the crash that's shown; -1 before it
 * @property {number} probe the place of the probe shown
 * @property {string[]} answered probes
 * @property {Record<string, number>} scores how close each probe's answer was, from 0 to 2
 * @property {Record<string, (typeof LEVELS)[number]>} levels by skill
 * @property {boolean} isSaved whether progress has counted this attempt
 */

const MISSED_MAX = 3;

/** Return the part of an attempt that belongs to one design. */
const untried = () => ({
  guessMs: null,
  hasRun: false,
  step: -1,
  probe: 0,
  answered: [],
  scores: {},
  levels: {},
  isSaved: false,
});

/** @param {CaseDocument} interviewCase @returns {Attempt} */
export const newAttempt = ({ stages }) => ({
  stage: stages[0].id,
  done: [],
  reached: 0,
  usedMs: {},
  hasQuestions: false,
  asked: [],
  design: {},
  choice: 0,
  ...untried(),
});

/** Return a kept attempt, without what the case no longer has. @param {CaseDocument} interviewCase @param {string | null} kept @returns {Attempt} */
export function restoreAttempt(interviewCase, kept) {
  const { stages, facts, choices } = interviewCase;
  const fresh = newAttempt(interviewCase);
  try {
    /** @type {Attempt} */
    const attempt = { ...fresh, ...JSON.parse(kept ?? "{}") };
    const picks = choices.flatMap(({ id, options }) =>
      options.some((option) => option.id === attempt.design[id]) ? [[id, attempt.design[id]]] : [],
    );
    return {
      ...attempt,
      stage: stages.some(({ id }) => id === attempt.stage) ? attempt.stage : fresh.stage,
      asked: attempt.asked.filter((asked) => facts.some(({ id }) => id === asked)),
      design: Object.fromEntries(picks),
      choice: attempt.choice in choices ? attempt.choice : 0,
    };
  } catch {
    return fresh;
  }
}

/** Return the change to another design. Everything after the choices has to happen again. @param {Attempt} attempt @param {Attempt["design"]} design @returns {Partial<Attempt>} */
export const redesign = ({ done, usedMs: { clarify = 0, choose = 0 } }, design) => ({
  ...untried(),
  design,
  done: done.filter((stage) => stage === "clarify"),
  reached: 1,
  usedMs: { clarify, choose },
});

/** Return a design with the case's own option for each choice that wasn't made. @param {CaseDocument} interviewCase @param {Attempt["design"]} design */
export const completed = ({ choices }, design) =>
  Object.fromEntries(choices.map((choice) => [choice.id, design[choice.id] ?? choice.default]));

/** Return the skills, weakest first: by the level chosen, and then by how their probes went. @param {CaseSkill[]} skills @param {CaseProbe[]} probes @param {Attempt} attempt */
export function weakestFirst(skills, probes, { levels, scores }) {
  const level = (/** @type {CaseSkill} */ { id }) => (levels[id] ? LEVELS.indexOf(levels[id]) : 0.5);
  const score = (/** @type {CaseSkill} */ { id }) =>
    Math.min(2, ...probes.flatMap((probe) => (probe.skill === id ? (scores[probe.id] ?? 1) : [])));
  return skills.toSorted((a, b) => level(a) - level(b) || score(a) - score(b));
}

/** Return why some questions that weren't asked mattered: no more than the candidate could have asked instead. @param {CaseDocument} interviewCase @param {Attempt} attempt */
export function missed({ facts, questions_max }, { asked }) {
  const wellSpent = facts.filter(({ id, missed: why }) => why && asked.includes(id)).length;
  return facts
    .flatMap(({ id, missed: why }) => (why && !asked.includes(id) ? why : []))
    .slice(0, Math.min(MISSED_MAX, Math.max(0, questions_max - wellSpent)));
}
