/** The projector's page: a wall that follows the clicker. */
import { address } from "../core/connection.js";
import { byId } from "../core/dom.js";
import { listen } from "./clicker.js";
import { addressAfter } from "./leaving.js";
import { switchPicture } from "./pictures/choice.js";
import { reportScreen } from "./screens.js";
import { Wall } from "./wall.js";

const fillScreen = () => document.documentElement.requestFullscreen?.().catch(() => {});

/** The actions that concern this window; all others go to the hall. @type {Record<string, () => unknown>} */
const OWN_ACTIONS = {
  console: () =>
    open(address(`hall/${document.body.dataset.hall}/console`), "console", "width=900,height=760"),
  fullscreen: () => (document.fullscreenElement ? document.exitFullscreen() : fillScreen()),
  present: fillScreen,
  picture: () => switchPicture(byId("wall")),
  leave: async () => (wall.isWhatIf ? wall.press("what-if") : location.assign(await addressAfter(wall))),
};

const wall = new Wall(byId("wall"));
reportScreen();
new BroadcastChannel("follow-the-leader-clicker").onmessage = ({ data: { code, action } }) =>
  code === document.body.dataset.hall && wall.press(action);
listen(
  byId("keys"),
  (action, fields) => (action in OWN_ACTIONS ? OWN_ACTIONS[action]() : wall.press(action, fields)),
  wall.presses,
);
