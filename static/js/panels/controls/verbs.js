/** The verbs that break a cluster, and those that repair it. */
import { byId, makeButton, replaceKeepingFocus, setText } from "../../core/dom.js";
import { isManaged, lastIndex, ofShard, programOf, replicaOf } from "../../core/state.js";
import { dialectOf, skinOf, wordsOf } from "../../core/vocabulary.js";
import { regionVerbs } from "../menus/regions.js";
import { offer } from "./fields.js";
import { isolationCommands } from "../menus/node-actions.js";
import { isFixed } from "./node-count.js";
import { chooseSides } from "./split.js";

/** The kinds of node actions that become verbs when a node needs them, with their `data-verb`. */
const REPAIRS = {
  restart: "restart",
  resume: "resume",
  "rewind-and-restart": "rewind",
  rewind: "rewind",
  rejoin: "rejoin",
  rebuild: "rebuild",
};

/** @typedef {Action & { verb: string }} Repair */
/** @typedef {Pick<Page, "store" | "nodeActions">} Acting */

export class Verbs {
  #kill = /** @type {HTMLElement} */ (document.querySelector("[data-verb=kill]"));
  /** @type {Repair[]} */
  #repairs = [];

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.#kill.addEventListener("click", () => {
      this.#act(killAction(page), this.#kill);
    });
    // These buttons change with the first click of a double click, so the second would press another.
    for (const id of ["split", "repairs"])
      byId(id).addEventListener(
        "click",
        (event) => event.detail === 2 && event.stopImmediatePropagation(),
        true,
      );
    const refit = () => page.store.state && this.#drawRepairs(page.store.state);
    addEventListener("resize", refit);
    byId("verbs").addEventListener("input", refit);
    const split = byId("split");
    split.addEventListener("click", () => this.#act(networkAction(page), split));
    byId("split-options").addEventListener("click", () => chooseSides(page, byId("split-options")));
  }

  /** @param {Action} action @param {HTMLElement} button */
  #act({ label, commands = [], more }, button) {
    if (more) this.page.menu(label, more, button);
    else void this.page.send(...commands);
  }

  /** @param {ClusterState} state */
  draw(state) {
    const { page } = this;
    const [kill, network, split] = [killAction(page), networkAction(page), byId("split")];
    setText(this.#kill, kill.name);
    offer(page, this.#kill, firstCommand(kill), kill.whyNot);
    split.dataset.verb = network.verb;
    setText(split, network.label);
    offer(page, split, network.verb === "heal" ? "heal" : "partition A | B", network.whyNot);
    offer(page, byId("split-options"), "partition A | B");
    this.#drawRepairs(state);
    const verbs = [...byId("verbs").querySelectorAll("[data-verb]")];
    const usable = verbs.filter((each) => !each.closest("[data-kept], [aria-disabled=true]"));
    for (const each of verbs) each.toggleAttribute("data-only", usable.length === 1 && each === usable[0]);
  }

  /** @param {ClusterState} state */
  #drawRepairs(state) {
    const { page } = this;
    const host = byId("repairs");
    const all = furtherVerbs(page, state, destruction(page));
    const hadFocus = host.contains(document.activeElement);
    // A long label on *Write* or *Read* leaves the repairs less room.
    const others = [...byId("verbs").querySelectorAll(".long")].map(({ textContent }) => textContent.length);
    const labels = `${innerWidth} ${others} ${all.map(({ label }) => label)}`;
    const isNew = host.dataset.for !== labels;
    host.dataset.for = labels;
    this.#showRepairs(all, isNew ? all.length : this.#repairs.length, isNew);
    while (isNew && this.#repairs.length > 1 && [host, ...host.children].some(overflows))
      this.#showRepairs(all, this.#repairs.length - 1, true);
    if (hadFocus && !host.querySelector(":scope > :not([data-kept])"))
      byId(byId("split").hasAttribute("data-kept") ? "play" : "split").focus();
  }

  /** Show some buttons for the repairs. If they're too few, the last one opens a menu of the rest. @param {Repair[]} all @param {number} count @param {boolean} areNew */
  #showRepairs(all, count, areNew) {
    const host = byId("repairs");
    // A node's own menu has its repairs too, so those give way first.
    const isOfNode = (/** @type {Repair} */ { verb }) => Object.values(REPAIRS).includes(verb);
    const ranked = all.toSorted((a, b) => Number(isOfNode(a)) - Number(isOfNode(b)));
    const rest = count < all.length ? ranked.slice(count - 1) : [];
    this.#repairs = all.filter((each) => !rest.includes(each));
    if (rest.length > 0)
      this.#repairs.push({ verb: "more", label: count > 1 ? "More…" : "Repair…", more: rest });
    if (areNew) {
      const buttons = this.#repairs.map(({ label, verb, about = "" }, place) => {
        // Look the action up when it's pressed: its commands depend on the cluster's current state.
        const act = () => this.#act(this.#repairs[place], button);
        const button = makeButton(label, act, { "data-verb": verb, title: about });
        return button;
      });
      replaceKeepingFocus(host, buttons);
    }
    this.#repairs.forEach((repair, place) =>
      offer(this.page, /** @type {HTMLElement} */ (host.children[place]), firstCommand(repair)),
    );
  }
}

/** @param {Action} action @returns {string} */
const firstCommand = ({ commands, more }) => (more ? firstCommand(more[0]) : (commands?.[0] ?? ""));

/** @param {Element} element */
const overflows = ({ scrollWidth, clientWidth, scrollHeight, clientHeight }) =>
  scrollWidth > clientWidth + 1 || scrollHeight > clientHeight + 1;

/** @param {ClusterState} state */
export const isCut = ({ links }) => Object.values(links).some(({ cut }) => cut);

/** Return the nodes that lead what the picture shows: one shard, or all. @param {Acting} page */
export function leadersOf({ store }) {
  const leaders = (store.showsAll ? store.whole : store.state)?.leaders ?? [];
  return [...new Set(leaders.filter((node) => node !== null))].sort();
}

/** Return those nodes, and each replaced leader that hasn't found out yet. @param {Acting} page */
export function actingLeadersOf(page) {
  const { showsAll, whole, state } = page.store;
  const acting = Object.entries((showsAll ? whole : state)?.nodes ?? {})
    .filter(([, node]) => node.state !== "dead" && node.replicas.some((each) => each?.role === "leader"))
    .map(([name]) => name);
  return [...new Set([...leadersOf(page), ...acting])].sort();
}

/** Return *Kill*. Its `name` is on its button, and its `label` above its menu. Under a program, all nodes are alike. @param {Acting} page */
export function killAction(page) {
  const { state } = page.store;
  const noun = programOf(state) === "quorums" ? "replica" : wordsOf(state).leader;
  const running = Object.keys(state?.nodes ?? {}).filter((node) => state?.nodes[node].state !== "dead");
  const nodes = programOf(state) ? running : actingLeadersOf(page);
  const kills = nodes.map((node) => ({ label: `Kill ${node}`, commands: [`kill ${node}`] }));
  // Before the first frame, only the server knows who leads.
  const choice = kills.length > 1 ? { more: kills } : { commands: [`kill ${nodes[0] ?? "leader"}`] };
  const whyNot = nodes.length > 0 ? "" : `There’s no ${noun} right now.`;
  return { verb: "kill", name: `Kill ${noun}`, label: `Kill which ${noun}?`, ...choice, whyNot };
}

/** Return *Split network*, or *Heal* while something is cut. @param {Acting} page */
export function networkAction({ store: { state, whole, shard } }) {
  if (state && isCut(state)) return { verb: "heal", label: "Heal", commands: ["heal"], whyNot: "" };
  const nodes = Object.keys(whole?.nodes ?? {});
  const commands = whole ? isolationCommands(whole, [whole.leaders[shard] ?? nodes[0]]) : [];
  return {
    verb: "split",
    label: "Split network",
    commands,
    whyNot: nodes.length < 2 ? "A split needs two nodes." : "",
  };
}

/** Return the verbs that only some clusters have, and the repairs that this one needs. @param {Acting} page @param {ClusterState} state @param {Repair[]} [own] a lesson's */
export const furtherVerbs = (page, state, own = []) => [
  ...regionVerbs(state, leadersOf(page)[0]),
  ...firstCopy(state),
  ...own,
  ...neededRepairs(page, state),
];

/** Return the verb that gives a single node its first follower. @param {ClusterState} state @returns {Repair[]} */
function firstCopy(state) {
  const { nodes, leaders, next_node: next } = state;
  const isAlone = Object.keys(nodes).length === 1 && leaders[0] !== null && state.settings.shards === 1;
  return isAlone && !isFixed(state) ? [{ verb: "add", label: "Add a copy", commands: [`add ${next}`] }] : [];
}

/** Return the verb that takes the place of *Kill* in a step that only offers to wipe the leader. @param {Page} page @returns {Repair[]} */
const destruction = (page) =>
  actingLeadersOf(page)
    .filter((node) => page.offers(`wipe ${node}`) && !page.offers(`kill ${node}`))
    .map((node) => ({ verb: "wipe", label: `Destroy ${node}`, commands: [`wipe ${node}`] }));

/** Return what a broken cluster needs next. @param {Acting} page @param {ClusterState} state */
export const neededRepairs = (page, state) => [
  ...timeouts(page, state),
  ...repairs(page, state),
  ...firstPromotion(page, state), // Last, so that *Restart* stays where it is after a promotion.
];

/** Return the verb that starts an election, if those wait for a person. @param {Acting} page @param {ClusterState} state @returns {Repair[]} */
function timeouts(page, { settings, nodes }) {
  const more = Object.keys(settings.elections === "by-hand" ? nodes : {}).flatMap((node) =>
    page
      .nodeActions(node)
      .flatMap(({ kind, commands }) => (kind === "timeout" ? { label: node, commands } : [])),
  );
  return more.length > 0 ? [{ verb: "timeout", label: "Time out…", more }] : [];
}

/** Return a promotion if only a person can give the cluster a working leader. @param {Acting} page @param {ClusterState} state one shard @param {number} shard @returns {Repair[]} */
export function promotions(page, state, shard = page.store.shard) {
  if (state.settings.failover !== "manual" || isManaged(state) || dialectOf(state).hasEquals) return [];
  if (Object.keys(state.nodes).some((node) => replicaOf(state, node)?.is_promoted)) return [];
  const [leader] = state.leaders;
  const sideOf = (/** @type {string} */ node) => state.groups?.findIndex((group) => group.includes(node));
  const isLeaderless = (/** @type {string} */ node) =>
    leader === null || state.nodes[leader].state !== "up" || sideOf(node) !== sideOf(leader);
  const [best, ...others] = Object.keys(state.nodes)
    .filter((node) => state.nodes[node].state === "up" && replicaOf(state, node).role !== "leader")
    .filter(isLeaderless)
    .sort((a, b) => lastIndex(replicaOf(state, b)) - lastIndex(replicaOf(state, a)));
  // A leader that still has most of the nodes needs no replacement.
  const isKept = leader !== null && state.nodes[leader].state === "up";
  if (best === undefined || (isKept && 2 * (others.length + 1) < Object.keys(state.nodes).length)) return [];
  // A real system's replicas don't find the new leader by themselves.
  const mustTurn = (/** @type {string} */ node) =>
    sideOf(node) === sideOf(best) && replicaOf(state, node).leader !== best;
  const followers = state.run.words ? others.filter(mustTurn) : [];
  return [
    {
      verb: "promote",
      label: `Promote ${best}`,
      about: `No candidate has a longer log.${followers.length > 0 ? ` Also points ${followers.join(", ")} at it.` : ""}`,
      commands: [
        `promote ${best}${shard ? ` for ${shard}` : ""}`,
        ...followers.map((node) => `rejoin ${node}`),
      ],
    },
  ];
}

/** Return the promotion for the shard that's shown, or in the overview for the first that needs one. @param {Acting} page @param {ClusterState} state */
function firstPromotion(page, state) {
  const { whole, showsAll } = page.store;
  if (!showsAll || whole === null) return promotions(page, state);
  return whole.shards.flatMap((_, shard) => promotions(page, ofShard(whole, shard), shard)).slice(0, 1);
}

/** Return one verb for each kind of repair. If several nodes need it, it opens a menu. @param {Acting} page @param {ClusterState} state @returns {Repair[]} */
function repairs(page, state) {
  const actions = Object.keys(page.store.whole?.nodes ?? {})
    // A dark region has one verb for all its nodes.
    .filter((node) => !state.regions?.some((each) => each.state === "dark" && each.members.includes(node)))
    .flatMap((node) => page.nodeActions(node).map((action) => ({ node, action })));
  const needed = Object.entries(REPAIRS).flatMap(([kind, verb]) => {
    // A textbook leader that was replaced finds out by itself.
    if (kind === "rejoin" && !state.run.words) return [];
    const found = actions.filter(({ action }) => action.kind === kind);
    const each = found.map(({ node, action }) => ({ ...action, verb, label: `${action.label} ${node}` }));
    if (each.length < 2) return each;
    const { label } = found[0].action;
    const all = { label: `${label} all`, commands: each.flatMap(({ commands = [] }) => commands) };
    return [{ verb, label: `${label}…`, more: [...each, all] }];
  });
  // In a healthy cluster, a write waits too briefly for a button.
  const isBroken = needed.length > 0 || isCut(state);
  const cancels = isBroken ? (skinOf(state)?.cancelActions(state) ?? []) : [];
  const ofActors = dialectOf(state).actorRepairs?.(state) ?? [];
  return [
    ...needed,
    ...ofActors.map((action) => ({ ...action, verb: "reindex" })),
    ...cancels.map((action) => ({ ...action, verb: "cancel" })),
  ];
}
