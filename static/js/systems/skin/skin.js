// @ts-check
/** Gives every run of a real system its skin. Loaded for the first such run; from then on, `skinOf` finds it. */
import { loadStyles } from "../../core/dom.js";
import { offerSkins } from "../../core/store.js";
import { actorActions, cancelActions, nodeActions } from "./actions.js";
import { actorPath } from "./actors.js";
import { dialectOf } from "./dialects.js";
import { wording } from "./wording.js";

export { Actors } from "./actors.js";
export { Positions } from "./positions.js";

await loadStyles(new URL("../../../css/skin.css", import.meta.url));

/** By system. @type {Record<string, Skin>} */
const skins = {};

offerSkins((state) => (skins[state.run.system] ??= makeSkin(state)));

/** @param {ClusterState} state @returns {Skin} */
function makeSkin(state) {
  const dialect = dialectOf(state);
  return {
    ...dialect,
    lacksTerms: !state.run.has_terms,
    say: wording({ ...state.run.words, ...dialect.phrases }, dialect.fetches),
    nodeActions,
    cancelActions,
    actorActions,
    actorPath,
  };
}
