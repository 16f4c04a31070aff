/** A shard on nodes of its own. It's the usual picture of a leader and its followers, in its part of the row. */
import { ClientLinks } from "../cluster/clients.js";
import { Lanes } from "../cluster/lanes.js";
import { Nodes } from "../cluster/nodes.js";
import { Rings } from "../cluster/rings.js";
import { Stacks } from "../logs/stacks.js";
import { throughStacks } from "../messages/chips.js";
import { Messages } from "../messages/messages.js";
import { Unsent } from "../messages/unsent.js";
import { Answers } from "../reads/answers.js";
import { Positions } from "../skin/positions.js";
import { shape } from "../svg.js";
import { Flows } from "../traffic/flows.js";
import { Piles } from "../traffic/piles.js";
import { Work } from "../traffic/work.js";

/** @import { Layout } from "../layout/layout.js" */
/** @import { Space } from "../layout/space.js" */

export class ShardGroup {
  /** @param {Element} below @param {Element} flows @param {Element} above @param {boolean} hasWork */
  constructor(below, flows, above, hasWork) {
    const layer = (/** @type {Element} */ parent, /** @type {string} */ name) =>
      shape("g", { class: name }, parent);
    const [links, logs, nodes, marks] = ["links", "logs", "nodes", ""].map((name) => layer(below, name));
    this.logs = hasWork ? new Work(logs) : new Stacks(logs);
    this.nodes = new Nodes(nodes);
    this.links = new ClientLinks(links);
    this.flows = new Flows(flows);
    this.rings = new Rings(layer(flows, "rings"));
    this.figures = [new Lanes(links, above), new Piles(marks), this.flows, this.rings];
    this.onLogs = [new Answers(marks), new Positions(layer(below, ""))];
    this.messages = new Messages(layer(above, "messages"), (node) => this.nodes.element(node)?.focus());
    this.unsent = new Unsent(layer(above, "send-queues"));
  }

  /** Draw all but the messages, and return the function that draws those. @param {ClusterState} state one shard @param {Layout} layout @param {Space} space @param {import("../stage.js").View} view */
  draw(state, layout, space, { selected = null, hold }) {
    const { logs } = this;
    this.nodes.draw(state, layout, selected, space);
    this.links.draw(
      state,
      layout,
      space,
      Object.keys(state.clients).filter(
        (id) => id in layout.clients && String(state.clients[id].last) in state.operations,
      ),
    );
    for (const figures of this.figures) figures.draw(state, layout, space);
    this.unsent.draw(state, layout, space, Boolean(hold));
    logs.draw(state, layout, null, space);
    for (const figures of this.onLogs) figures.draw(state, layout, logs, space);
    const route = logs instanceof Stacks && logs.shown ? throughStacks.bind(null, logs.shown) : undefined;
    return (/** @type {boolean} */ isStill) =>
      this.messages.draw(state, layout, isStill, space, undefined, route);
  }

  /** @param {import("../stage.js").View} view @param {boolean} isCalm */
  move(view, isCalm) {
    if (this.logs instanceof Stacks) this.logs.move(view.timeUs, isCalm);
    if (!isCalm) this.flows.move(view.timeUs);
    this.rings.move(view, isCalm);
    this.unsent.move(view.timeUs, isCalm, view.hold);
  }
}
