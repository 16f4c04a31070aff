/** The speaker's choice between a cluster and its space-time figure. It overrides the slide's own. */

export const choice = {
  /** Null leaves it to the slide. @type {boolean | null} */
  isSpaceTime: new URLSearchParams(location.search).get("picture") === "space-time" || null,
};

/** Show the other picture. A second press leaves the choice to the slides again. @param {HTMLElement} wall */
export function switchPicture(wall) {
  const isShown = [...wall.querySelectorAll(".space-time")].some((each) =>
    each.checkVisibility({ visibilityProperty: true, opacityProperty: true }),
  );
  choice.isSpaceTime = choice.isSpaceTime === null ? !isShown : null;
  const fields = location.search
    .slice(1)
    .split("&")
    .filter((each) => each && !each.startsWith("picture="));
  if (choice.isSpaceTime) fields.push("picture=space-time");
  history.replaceState(history.state, "", `?${fields.join("&")}`);
  document.dispatchEvent(new Event("wall:picture"));
}
