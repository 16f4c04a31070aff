/** A skin for each dialect: the dialect itself, and the actions and paths that all real systems share. */
import { offerSkins } from "../../core/vocabulary.js";
import * as dialects from "../dialects/index.js";
import { neutral } from "../dialects/neutral.js";
import { actorActions, cancelActions, nodeActions } from "./actions.js";
import { actorPath } from "./actors.js";
import { actorRepairs } from "./cards.js";

/** @param {Dialect} dialect @returns {Skin} */
const makeSkin = (dialect) => ({
  ...dialect,
  nodeActions,
  cancelActions,
  actorActions,
  actorPath,
  actorRepairs,
});

const SKINS = new Map(Object.entries(dialects).map(([name, dialect]) => [name, makeSkin(dialect)]));
const NEUTRAL_SKIN = makeSkin(neutral);

/** Return the skin for a run's dialect. An unknown one gets neutral labels. @param {ClusterState} state */
const findSkin = ({ run }) => SKINS.get(run.dialect) ?? NEUTRAL_SKIN;

offerSkins(findSkin);
