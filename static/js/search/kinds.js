/**
 * Each kind of entry: its label, its weight, and whether it's an answer to read, something to do, or a reference.
 * @type {Record<string, [label: string, weight: number, use: "answer" | "activity" | "reference"]>}
 */
export const KINDS = {
  interview: ["Interview question", 1.08, "answer"],
  summary: ["Lesson summary", 1.05, "answer"],
  "follow-up": ["Follow-up", 1.05, "answer"],
  mistake: ["Common mistake", 1.05, "answer"],
  term: ["Glossary", 1, "answer"],
  systems: ["In real systems", 1, "answer"],
  point: ["Beyond the short answer", 0.9, "answer"],
  section: ["Article", 0.85, "answer"],
  page: ["Page", 1.15, "reference"],
  manual: ["Manual", 0.8, "reference"],
  setting: ["Setting", 0.7, "reference"],
  error: ["Error message", 0.75, "reference"],
  command: ["Command", 0.6, "reference"],
  technical: ["Manual", 0.55, "reference"],
  lacking: ["Setting", 0.4, "reference"],
  lesson: ["Lesson", 0.85, "activity"],
  case: ["Design case", 1.1, "activity"],
  outage: ["Outage", 1.1, "activity"],
  challenge: ["Challenge", 0.8, "activity"],
  experiment: ["Experiment", 0.8, "activity"],
  lecture: ["Lecture", 0.8, "activity"],
  story: ["Same failure", 0.8, "activity"],
  practice: ["Practice", 0.7, "activity"],
  lab: ["Lab", 0.65, "activity"],
  step: ["Step", 0.65, "activity"],
  figure: ["Figure for a lecture", 0.55, "activity"],
  scenario: ["Scenario", 0.65, "activity"],
};
