/**
 * The things that a text may be about, besides nodes, links and entries. Each has a module of its own, and is
 * drawn only in a run that has it.
 */
import { dialectOf } from "../../core/vocabulary.js";
import { set, shape, show } from "../svg.js";
import { Disks, disksOf } from "./disk.js";
import { Firewalls } from "./firewall.js";
import { makeIcon, placeIcon } from "./icons.js";
import { IndexRow } from "./index-row.js";
import { Inside } from "./inside.js";
import { drawTag, hasKeys, keyOf, Keys, makeTag, TAG_WIDTH } from "./keys.js";
import { Lease, leaseMeters } from "./lease.js";
import { People } from "./people.js";
import { quorumMeters, Quorums } from "./quorums.js";
import { Recycled } from "./recycled.js";
import { Requests } from "./requests.js";
import { indexMeters, SearchIndex } from "./search-index.js";
import { Slowness } from "./slowness.js";
import { Stopped } from "./stopped.js";
import { Cards, keysOf } from "./values.js";

/** @import { Space } from "../layout/space.js" */
/** @import { Layout, SubjectCast } from "../layout/layout.js" */

const SNAPSHOT_ICON = 26;

export class Subjects {
  /** @type {{ state: ClusterState, layout: Layout } | null} */
  #drawn = null;

  /** @param {Element} below a layer over the nodes and logs @param {Element} above one that's repainted in every frame */
  constructor(below, above) {
    // Figures have no names for a screen reader until they're drawn.
    this.layers = [below, above];
    for (const layer of this.layers) show(layer, false);
    // An excerpt leaves out the layers of the parts that it doesn't show.
    const [onClients, onNodes, onLogs] = ["clients", "nodes", "logs"].map((part) =>
      shape("g", { class: `on-${part}` }, below),
    );
    this.lease = new Lease(onNodes, above);
    this.figures = [
      new People(onClients),
      new Requests(onClients),
      new Quorums(onNodes),
      new Cards(onNodes),
      new Recycled(onLogs),
      new Stopped(onNodes, onLogs),
      new Slowness(onNodes),
      new Keys(onLogs),
      new Inside(below, onLogs),
      new Firewalls(below),
      new Disks(below),
      new IndexRow(onLogs),
      new SearchIndex(below, onNodes, onLogs),
      this.lease,
    ];
  }

  /** Return what needs room. @param {ClusterState} state @param {Layout["look"]} look @param {boolean} isExcerpt @returns {SubjectCast} */
  castOf(state, look, isExcerpt) {
    const hasStamps = Boolean(dialectOf(state).hasEquals);
    return {
      meters:
        quorumMeters(look) +
        leaseMeters(state) +
        disksOf(state).length +
        indexMeters(state, isExcerpt && look.part === null),
      hasCards: keysOf(state, look).length > 0 || hasStamps,
      hasInside: state.computed !== undefined || look.shows.includes("inside"),
      hasStamps,
      hasIndex: state.search_index !== undefined,
      hasFaces: look.hasNames && Object.values(state.run.names ?? {}).some((name) => name !== "you"),
      keyWidth: hasKeys(state, look) ? TAG_WIDTH + 4 : 0,
    };
  }

  /** @param {ClusterState} state @param {Layout} layout @param {import("../diagram.js").LogDrawer} logs @param {Space} space */
  draw(state, layout, logs, space) {
    this.#drawn = { state, layout };
    for (const layer of this.layers) show(layer, true);
    for (const figures of this.figures) figures.draw(state, layout, logs, space);
  }

  /** @param {number} timeUs */
  move(timeUs) {
    if (this.#drawn) this.lease.move(this.#drawn.state, this.#drawn.layout, timeUs);
  }

  /** Put a request's key, or the data of a snapshot, before the words on its message. @param {import("../messages/messages.js").Token} token */
  load(token) {
    const { message, layout } = token;
    if (message === null || token.words === "") return;
    const key =
      layout?.subjects?.keyWidth && ["write", "cas", "delete"].includes(message.kind) && message.operation;
    if (!key && message.snapshot_index === undefined) return;
    const cargo = (token.cargo ??= shape("g", {}, token.inner));
    cargo.replaceChildren();
    if (key) {
      token.height += 6;
      drawTag(makeTag(cargo), key, token.height - 6);
      token.name += `, with key ${keyOf(key)}`;
    } else {
      token.height = SNAPSHOT_ICON + 10;
      placeIcon(makeIcon(cargo, "data"), 2, 0, SNAPSHOT_ICON);
      set(token.root, { class: (token.look += " snapshot") });
    }
    token.cargoWidth = (key ? TAG_WIDTH : SNAPSHOT_ICON) + 2;
    token.wordsWidth += token.cargoWidth;
    token.way = ""; // It's too large to travel as one with others.
  }
}
