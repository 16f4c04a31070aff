/**
 * The spotlight: highlights selected operations wherever they appear, and dims the rest of the diagram. It
 * is a style sheet with a few rules on `data-operation`, so elements drawn later are highlighted too, and
 * the drawing code needn't know about it.
 */

const sheet = new CSSStyleSheet();
document.adoptedStyleSheets.push(sheet);

/** @param {string[]} names a selector for any of these values of an attribute; null for no value */
const any = (/** @type {string} */ attribute, /** @type {Iterable<string | number>} */ names) => {
  const values = [...new Set(names)].map(String).filter((name) => /^\w+$/.test(name));
  return values.length === 0 ? null : `:is(${values.map((value) => `[${attribute}="${value}"]`).join()})`;
};

/**
 * Highlight operations, the clients that asked and the nodes that answered. Without any, nothing is dimmed.
 * @param {ClusterState | null} state @param {number[]} operations
 * @param {string[]} [messages] single messages to light @param {string[]} [circles] single nodes to light
 */
export function light(state, operations, messages = [], circles = []) {
  const ids = any("data-operation", operations);
  const known = operations.flatMap((id) => state?.operations[id] ?? []);
  const single = [
    ...(any("data-id", messages) === null
      ? []
      : [`.diagram .message${any("data-id", messages)} .pill { stroke: var(--ink); stroke-width: 3; }`]),
    ...(any("data-id", circles) === null
      ? []
      : [`.diagram .node:has(> .grip${any("data-id", circles)}) .body { stroke-width: 7; }`]),
  ];
  if (ids === null) return void sheet.replaceSync(single.join("\n"));
  const clients = any(
    "data-id",
    known.map(({ client }) => client),
  );
  const nodes = any(
    "data-id",
    known.flatMap(({ node }) => node ?? []),
  );
  const rules = [
    `.diagram :is(.cell:not(.empty), .message):not(${ids}) { opacity: .28; }`,
    `.diagram .cell${ids} { opacity: 1; }`,
    `.diagram .cell${ids} > rect:first-child { stroke-width: 3.5; stroke-dasharray: none; }`,
    `.diagram .cell${ids}:not(.lost) > rect:first-child { stroke: var(--ink); }`,
    `.diagram .cell.lost${ids} > rect:first-child { stroke-dasharray: 5 3; }`,
    `.diagram .message${ids} .pill { stroke: var(--ink); stroke-width: 3; }`,
    ...single,
  ];
  if (clients !== null) {
    rules.push(`.diagram .client:not(:has(> .grip${clients})) { opacity: .4; }`);
    rules.push(`.diagram .client:has(> .grip${clients}) .box { stroke: var(--ink); stroke-width: 3; }`);
  }
  if (nodes !== null) rules.push(`.diagram .node:not(.dead):has(> .grip${nodes}) .body { stroke-width: 7; }`);
  sheet.replaceSync(rules.join("\n"));
}

/** Highlight what an event changed or a row is about, and nothing else. @param {Page["store"]} store @param {Lit | null} lit @param {number[]} [others] further operations */
export function lightSubject(store, lit, others = []) {
  const patches = store.steps.find((step) => step.sequence === lit?.sequence)?.patches ?? [];
  const named = (/** @type {string} */ kind) =>
    patches.filter(([, path]) => path[0] === kind && path.length > 1).map(([, path]) => String(path[1]));
  light(store.whole, others.concat(lit?.operation ?? []), named("messages"), lit?.nodes ?? named("nodes"));
}
