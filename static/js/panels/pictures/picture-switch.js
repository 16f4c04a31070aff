/** The switch between the stage's two pictures. The address keeps the choice, so links and frames have it too. */
import { offerDrag } from "./own-drag.js";

/** @param {Page} page */
export function offerPictures(page) {
  const { stage } = page;
  const button = document.getElementById("picture");
  if (button === null) return;
  const isOwnRun = document.body.dataset.page === "play" && document.getElementById("card") !== null;
  stage.set({ isOwnRun, isSpaceTime: new URLSearchParams(location.search).get("picture") === "space-time" });
  button.addEventListener("click", ({ target }) => {
    const { half } = /** @type {HTMLElement} */ (target).dataset;
    stage.set({ isSpaceTime: half ? half === "space-time" : !stage.look.isSpaceTime, operation: null });
    if (document.body.dataset.page === "play")
      history.replaceState(null, "", stage.look.isSpaceTime ? "?picture=space-time" : location.pathname);
  });
  stage.host.addEventListener("drawn", () => {
    const isPressed = String(stage.look.isSpaceTime);
    if (button.ariaPressed !== isPressed) button.ariaPressed = isPressed;
    if (stage.picture && isOwnRun) offerDrag(page);
  });
  document.addEventListener("page:act", () => stage.set({ operation: null }));
}
