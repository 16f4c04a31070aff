/**
 * The typefaces. A module that imports this one runs after they have loaded, so it can measure text at once.
 * Keep it out of `core/`, which is bundled as one file: every page would wait.
 */

export const SANS = '"Inter", system-ui, sans-serif';
export const MONO = '"JetBrains Mono", ui-monospace, monospace';

// Node's tests have no document. If a font fails, its fallback is both measured and drawn.
await Promise.allSettled([SANS, MONO].map((family) => globalThis.document?.fonts?.load(`1em ${family}`)));
