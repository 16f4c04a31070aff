/** Takes the playground's run to the wall. */
import { address, request } from "../core/connection.js";
import { kept } from "../core/kept.js";
import { whenReady } from "./opening.js";

/** Present a scenario from its beginning, and a person's own run live from the moment shown. @param {Page} page */
export async function present(page) {
  await whenReady(page);
  await page.connection.playback("pause"); // The room waits for the speaker to come back.
  const { whole } = page.store;
  // A recipe's steps are in a fixed order, so they go on as slides.
  if (whole?.recipe && !whole.recipe.is_missed)
    return location.assign(
      `?present&scenario=try-${whole.recipe.id}-${whole.run.system}&step=${whole.recipe.step}`,
    );
  const answer = await page.connection.share(page.store.shownUs);
  const look = lookFields(page);
  const { item } = answer;
  if (item) {
    const order = JSON.stringify({ order: [item] });
    const body = JSON.stringify({ order, if_begun: "anew" });
    const hall = await request("halls", {
      method: "POST",
      body,
      headers: { "Content-Type": "application/json" },
    })
      .then((response) => response.json())
      .catch(() => null);
    if (hall?.ok && item.scenario) return location.assign(`?present&scenario=${item.scenario}${look}`);
    if (hall?.ok) return location.assign(address(`hall/${hall.code}${look.replace("&", "?")}`));
    // A scenario that's too long for slides can still be shown live.
  }
  if (answer.link !== undefined) location.assign(`?present=live&step=playground&${answer.link}${look}`);
  else if (page.report(answer)) page.say(`${answer.says} To present a new run, start over first.`, "bad");
}

/** Return the address's fields for the chosen picture, and for the names in typed logs. @param {Page} page */
function lookFields({ store, stage }) {
  /** @type {TypedLogs | undefined} */
  const typed = kept.parsed("given-logs")?.read;
  const names = Object.entries(typed && typed.logs === store.whole?.settings.logs ? typed.names : {});
  const fields = names.map(([node, name]) => `&name=${node}:${encodeURIComponent(name)}`);
  return fields.join("") + (stage.look.isSpaceTime ? "&picture=space-time" : "");
}
