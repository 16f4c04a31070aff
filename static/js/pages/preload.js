/**
 * Preloads the modules that are imported on demand, with their styles, once the page is idle, so that they still
 * work if the connection drops. Importing them has no visible effect.
 */
export default await Promise.all([
  import("../diagram/legend.js"),
  import("../diagram/regions.js"),
  import("../diagram/rows.js"),
  import("../diagram/sides.js"),
  import("../diagram/by-roads.js"),
  import("../diagram/whole-logs.js"),
  import("../diagram/caption.js"),
  import("../diagram/spacetime/spacetime.js"),
  import("../diagram/spotlight.js"),
  import("../diagram/spots.js"),
  import("../diagram/unsent.js"),
  import("../dock/dock.js"),
  import("../panels/help.js"),
  import("../panels/menus.js"),
  import("../header/palette.js"),
  import("../panels/own-drag.js"),
  import("../panels/provenance.js"),
  import("../panels/settings.js"),
  import("../panels/snapshot.js"),
  import("../panels/switches.js"),
  import("../panels/table.js"),
  import("../panels/timeline.js"),
  import("../panels/track.js"),
]);
