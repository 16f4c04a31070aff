/** Sends one of the speaker's actions to the hall, and shows a refusal. */
type HallAct = (action: string, fields?: object) => Promise<void>;
