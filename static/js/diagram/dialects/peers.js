/** Every node runs one of our programs: all of them lead, or none does. */
import { neutral } from "./neutral.js";

/** @type {Dialect} */
export const peers = { ...neutral, hasEquals: true };
