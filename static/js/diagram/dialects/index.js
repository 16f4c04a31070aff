/**
 * The dialects: how the page draws and labels each family of replication, under the name that its row in
 * `server/simulator/cluster/families.py` gives. Each one changes `neutral.js` and uses only its family's general terms.
 * The names of a product's commands, views and columns are the `[labels]` of its preset.
 */
export { backlog } from "./backlog.js";
export { binlog } from "./binlog.js";
export { fetch } from "./fetch.js";
export { peers } from "./peers.js";
export { primary } from "./primary.js";
export { streaming } from "./streaming.js";
export { votes } from "./votes.js";
