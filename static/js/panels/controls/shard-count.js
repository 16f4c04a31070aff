/** The number of shards in the top row, for a system that chooses it when a run starts. */
import { block, byId, setText } from "../../core/dom.js";
import { capital } from "../../core/phrases.js";
import { wordsOf } from "../../core/vocabulary.js";
import { restartWith } from "./restart.js";
import { SHARDS_MAX } from "./sharding.js";

/**
 * @param {Page} page
 * @param {ClusterState} state
 */
export function drawShardCount(page, state) {
  const group = document.getElementById("shard-stepper");
  if (group === null) return;
  const parameter = state.run.labels?.shard_count;
  group.hidden = parameter === undefined;
  if (parameter === undefined) return;
  const { shard, shards } = wordsOf(state);
  const count = Number(state.settings.shards);
  setText(byId("shards-title"), capital(shards));
  setText(byId("shard-count"), String(count));
  for (const [verb, wanted] of Object.entries({ remove: count - 1, add: count + 1 })) {
    const button = byId(`${verb}-shard`);
    button.ariaLabel = `${capital(verb)} a ${shard}`;
    block(button, wanted < 1 || wanted > SHARDS_MAX ? `You can have 1 to ${SHARDS_MAX} ${shards}.` : "");
    button.onclick = async () => {
      // A link may have given the number under its general name.
      if (await restartWith(page, { shards: undefined, [parameter]: String(wanted) }))
        page.say(`This is a new cluster: changing the ${shards} of a running one isn’t modelled.`);
    };
  }
}
