/**
 * Preloads the modules that are imported on demand, with their styles, once the page is idle, so that they still
 * work if the connection drops. Importing them has no visible effect.
 */
export default await Promise.all([
  import("../diagram/legend/legend.js"),
  import("../diagram/emphasis/spotlight.js"),
  import("../dock/dock.js"),
  import("../panels/menus/help.js"),
  import("../panels/menus/menus.js"),
  import("../header/palette.js"),
  import("../panels/pictures/own-drag.js"),
  import("../panels/explanations/provenance.js"),
  import("../panels/controls/settings.js"),
  import("../panels/sharing/snapshot.js"),
  import("../panels/controls/switches.js"),
  import("../panels/pictures/table.js"),
  import("../panels/playback/timeline.js"),
  import("../panels/explanations/track.js"),
]);
