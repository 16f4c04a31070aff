/** A part of the keys of what a learner writes. In a homework it names the student, who may share this browser. */
export const SCOPE = globalThis.document?.body?.dataset.student ?? "";
