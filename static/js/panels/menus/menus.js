/**
 * Context menus for nodes, links, messages, clients and regions. Actions are data; choosing one sends its commands.
 * The run pauses while a message's menu is open, because the message would arrive in the meantime.
 */
import { LOCKED, make } from "../../core/dom.js";
import { whyBusy } from "../controls/fields.js";
import { capital, counted, duration, EXACT, quoted, spelled } from "../../core/phrases.js";
import { groupOf, programOf, slowed } from "../../core/state.js";
import {
  dialectOf,
  isMistaken,
  roleLabels,
  seconds,
  skinOf,
  termWords,
  wordsOf,
} from "../../core/vocabulary.js";
import { clientsShown, numberedLabel } from "../../diagram/wording.js";
import { list } from "../controls/fields.js";
import { isolationCommands, addressOf, usualLatencyUs } from "./node-actions.js";
import { foldRareActions, readActions } from "./node-menu.js";
import { moveActions, regionActions } from "./regions.js";

/** Between a figure and its menu: a node's rings need it. */
const CLEARANCE = 16;

/** @param {Page} page @param {Target} target @param {Point} at @param {Element} element the element that gets the focus back */
export function openTargetMenu(page, target, at, element) {
  const { state } = page.store;
  if (state === null) return;
  const open = (/** @type {string} */ title, /** @type {Action[]} */ actions) =>
    void openMenu(page, title, actions, at, element);
  switch (target.kind) {
    case "node": {
      const { id } = target;
      const title = `${capital(wordsOf(state).node)} ${id}${page.store.showsAll ? "" : ` · ${roleLabels(state)[id]}`}`;
      // The home page has no options for reads.
      const [key, client] = ["key", "clients"].map((name) => list(name)?.value.trim());
      const actions = [
        ...readActions(state, id, key || "x", client),
        ...page.nodeActions(id),
        ...moveActions(state, id),
        ...why(page, ["nodes", id], true),
      ];
      return open(title, foldRareActions(state, offered(page, actions)));
    }
    case "client": {
      const title = numberedLabel(state, page.stage.look, target.id) + beliefOf(state, target.id);
      return open(title, [...clientActions(target.id, state, page), ...moveActions(state, target.id)]);
    }
    case "actor": {
      const actions = dialectOf(state).actorActions?.(state, target.id) ?? [];
      return actions.length > 0 ? open(element.ariaLabel ?? "", actions) : undefined;
    }
    case "region": {
      const region = state.regions?.find(({ name }) => name === target.id);
      const actions = region ? regionActions(page.store.whole ?? state, region) : [];
      const pressed = actions.find(({ label }) => label === target.action);
      if (pressed) return void page.send(...(pressed.commands ?? []));
      return open(`Region ${target.id}`, actions);
    }
    case "link":
      if (state.actors[target.target]?.group)
        return open(
          `Links between ${target.source} and the ${state.actors[target.target].group}s`,
          linkActions(target, state),
        );
      return open(linkTitle(target), linkActions(target, state));
    case "message": {
      const message = state.messages[target.id];
      if (message && message.dropped_us === null) openMessageMenu(page, message, at, element);
    }
  }
}

/** @param {Page} page @param {MessageState} message @param {Point} at @param {Element} element */
function openMessageMenu(page, message, at, element) {
  const wasPlaying = page.isPlaying;
  if (wasPlaying) page.pause();
  const menu = openMenu(
    page,
    `${message.kind} ${message.kind === "heartbeat" ? "" : message.label} · ${addressOf(message.source)} → ${addressOf(message.target)}, ${messageFacts(page.store.newest, message)}`,
    [
      { label: "Drop", commands: [`drop message ${message.id}`], tone: "danger" },
      { label: "Delay 1 s", commands: [`delay message ${message.id} 1s`] },
      { label: "Duplicate", commands: [`duplicate message ${message.id}`] },
      { label: "Deliver now", commands: [`deliver message ${message.id}`] },
      ...why(page, ["messages", String(message.id)], false),
    ],
    at,
    element,
  );
  menu.addEventListener("toggle", (event) => {
    if (wasPlaying && /** @type {ToggleEvent} */ (event).newState === "closed") page.play();
  });
}

/** Describe a message's contents and timing. @param {ClusterState | null} state @param {MessageState} message */
function messageFacts(state, { term, count, sent_us, arrives_us }) {
  const carried = count > 0 ? `${counted(count, "entry")}, ` : "";
  return `${carried}${term === null || !termWords(state, term) ? "" : `${termWords(state, term)}, `}sent ${seconds(state, sent_us)}, arrives ${seconds(state, arrives_us)}`;
}

/**
 * Return an action that explains the latest event behind the current state of something.
 * @param {Page} page @param {Path} path the start of the changed path
 * @param {boolean} isTold whether to consider only narrated events @returns {Action[]}
 */
function why(page, path, isTold) {
  const { steps } = page.store;
  for (let position = page.store.positionAt(page.store.shownUs) - 1; position >= 0; position--) {
    const { text, patches, sequence } = steps[position];
    if (isTold && text === null) continue;
    if (patches.some(([, changed]) => path.every((key, depth) => changed[depth] === key))) {
      return [
        { kind: "why", label: "Why?", about: text ?? "what led to this", run: () => page.why(sequence) },
      ];
    }
  }
  return [];
}

/** Describe a client's outdated belief about who leads. @param {ClusterState} state @param {string} client */
function beliefOf(state, client) {
  const { knows: [knows] = [null], last = null } = state.clients[client] ?? {};
  return last === null || !isMistaken(state, knows) ? "" : ` · still pointed at ${knows}`;
}

/** @param {string} client @param {ClusterState} state @returns {Action[]} @param {Page} page */
function clientActions(client, state, { stage }) {
  const [known] = state.clients[client].knows;
  const others = clientsShown(state, stage.look).filter((other) => other !== client);
  const isolate = (/** @type {string} */ node) => ({
    label: `Isolate with ${node}`,
    commands: isolationCommands(state, [node, client], others),
    about: "they can reach each other, but no other node",
  });
  const key = list("key")?.value.trim() || "x";
  return [
    ...(skinOf(state)?.cancelActions(state, client) ?? []),
    ...(known !== null && state.nodes[known] ? [isolate(known)] : []),
    { label: `Read ${spelled(key)}`, commands: [`read ${quoted(key)} by ${client}`] },
    ...(programOf(state) ? [] : loadActions(client)),
  ];
}

/** @param {string} client @returns {Action[]} */
function loadActions(client) {
  return [
    { label: "Keep writing", commands: [`load writes 2/s by ${client}`], about: "two writes a second" },
    { label: "Keep reading", commands: [`load reads 2/s by ${client}`], about: "two reads a second" },
    { label: "Stop the load", commands: [`load stop by ${client}`] },
  ];
}

/** @param {{ source: string, target: string }} link */
const linkTitle = ({ source, target }) => `Link between ${addressOf(source)} and ${addressOf(target)}`;

/** @param {{ source: string, target: string }} link @param {ClusterState} state @returns {Action[]} */
export function linkActions({ source, target }, state) {
  if (!state.actors[target]?.group) return actionsOfLink(source, target, state);
  // One line stands for a node's links to the whole group.
  const all = groupOf(state, target).flatMap((each) => actionsOfLink(source, each, state));
  return ["Cut", "Heal", "Slow", "Lose one in five"].flatMap((label) => {
    const same = all.filter((action) => action.label === label);
    return same.length > 0 ? { ...same[0], commands: same.flatMap(({ commands = [] }) => commands) } : [];
  });
}

/** @param {string} source @param {string} target @param {ClusterState} state @returns {Action[]} */
function actionsOfLink(source, target, state) {
  const a = addressOf(source);
  const b = addressOf(target);
  const there = state.links[`${source}>${target}`];
  const back = state.links[`${target}>${source}`];
  const slow = slowed(state, usualLatencyUs(state, source, target));
  /** @type {Action[]} */
  const actions = [];
  if (!there?.cut || !back?.cut) actions.push({ label: "Cut", commands: [`cut ${a} ${b}`], tone: "danger" });
  if (!there?.cut) actions.push({ label: `Cut only ${a} → ${b}`, commands: [`cut ${a} -> ${b}`] });
  if (!back?.cut) actions.push({ label: `Cut only ${b} → ${a}`, commands: [`cut ${b} -> ${a}`] });
  if (there || back) actions.push({ label: "Heal", commands: [`heal ${a} ${b}`] });
  actions.push({
    label: "Slow",
    commands: [`latency ${a} ${b} ${slow / 1000}ms`],
    about: `${duration(slow, EXACT)} each way`,
  });
  actions.push({ label: "Lose one in five", commands: [`loss ${a} ${b} 20%`] });
  return actions;
}

/**
 * @param {Page} page @param {string} title @param {Action[]} actions
 * @param {Element | Point} at @param {Element} [origin] the element that gets the focus back
 * @param {(items: HTMLElement[]) => void} [decorate] adds to the items before the menu is placed
 * @returns {HTMLElement}
 */
export function openMenu(
  page,
  title,
  actions,
  at,
  origin = at instanceof Element ? at : undefined,
  decorate,
) {
  const menu = make("div.menu", { popover: "auto", role: "menu", "aria-label": title });
  const left = offered(page, actions);
  menu.append(make("p", title), ...left.map((action) => makeItem(page, title, action, menu, at, origin)));
  if (left.length === 0) menu.append(make("small", "These actions unlock in a later step."));
  (document.querySelector("main") ?? document.body).append(menu);
  decorate?.(items(menu));
  menu.showPopover();
  // The wire stays lit, so that it's clear which link the menu is about.
  const wire = origin?.closest(".wire");
  wire?.setAttribute("data-open", "");
  if (origin?.matches(".grip")) placeClearOf(menu, origin);
  else place(menu, at);
  menu.addEventListener("keydown", (event) => moveFocus(event, menu));
  menu.addEventListener("toggle", (event) => {
    if (/** @type {ToggleEvent} */ (event).newState !== "closed") return;
    const hadFocus = menu.contains(document.activeElement) || document.activeElement === document.body;
    menu.remove();
    wire?.removeAttribute("data-open");
    if (hadFocus && (origin instanceof HTMLElement || origin instanceof SVGElement))
      origin.focus({ preventScroll: true });
  });
  items(menu)[0]?.focus();
  return menu;
}

/** Return the actions that the current lesson step offers. @param {Page} page @param {Action[]} actions @returns {Action[]} */
export function offered(page, actions) {
  return actions.filter(({ commands, more }) =>
    more ? offered(page, more).length > 0 : (commands ?? []).every((text) => page.offers(text)),
  );
}

/** Return whether an action, or one in its submenu, can help reach the step's goal. @param {Page} page @param {Action} action @returns {boolean} */
export function isAllowed(page, { commands, more }) {
  return more
    ? more.some((each) => isAllowed(page, each))
    : (commands ?? []).every((text) => page.allows(text));
}

/** @param {Page} page @param {string} title @param {Action} action @param {HTMLElement} menu @param {Element | Point} at @param {Element | undefined} origin */
function makeItem(page, title, action, menu, at, origin) {
  const isBarred = !isAllowed(page, action);
  const item = make("button", { type: "button", role: "menuitem", className: action.tone ?? "" });
  if (action.more) item.setAttribute("aria-haspopup", "menu");
  item.append(make("span", action.more ? `${action.label}…` : action.label));
  const whyNot = isBarred ? LOCKED : action.commands && whyBusy(page);
  const about = whyNot || action.about;
  if (about) item.append(make("small", about));
  item.toggleAttribute("data-locked", isBarred);
  if (whyNot) item.setAttribute("aria-disabled", "true");
  else
    item.addEventListener("click", () => {
      menu.hidePopover();
      if (action.more) openMenu(page, `${title} · ${action.label}`, action.more, at, origin);
      else if (action.run) action.run();
      else void page.send(...(action.commands ?? []));
    });
  return item;
}

/** @param {HTMLElement} menu @returns {HTMLElement[]} */
const items = (menu) => [...menu.querySelectorAll("button")];

/** @param {KeyboardEvent} event @param {HTMLElement} menu */
function moveFocus(event, menu) {
  const all = items(menu);
  const position = all.indexOf(/** @type {HTMLElement} */ (document.activeElement));
  const next = { ArrowDown: position + 1, ArrowUp: position - 1, Home: 0, End: all.length - 1 }[event.key];
  if (event.key === "Tab") menu.hidePopover();
  if (next === undefined) return;
  event.preventDefault();
  all[(next + all.length) % all.length].focus();
}

/** Place the menu beside a figure, or else below or above it, where it may have to scroll. @param {HTMLElement} menu @param {Element} figure */
function placeClearOf(menu, figure) {
  const { left, right, top, bottom } = figure.getBoundingClientRect();
  const { offsetWidth: width, offsetHeight: height, style } = menu;
  const x = [right + CLEARANCE, left - CLEARANCE - width].find((x) => x >= 8 && x + width <= innerWidth - 8);
  if (x === undefined) {
    style.maxHeight = `${Math.min(height, Math.max(top, innerHeight - bottom) - CLEARANCE - 8)}px`;
    return place(menu, figure);
  }
  style.left = `${x}px`;
  style.top = `${Math.max(8, Math.min(innerHeight - height - 8, (top + bottom - height) / 2))}px`;
}

/** Place the menu next to the point or element, inside the window. @param {HTMLElement} menu @param {Element | Point} at */
function place(menu, at) {
  const box = at instanceof Element ? at.getBoundingClientRect() : new DOMRect(at.x, at.y, 0, 0);
  const { width, height } = menu.getBoundingClientRect();
  const below = box.bottom + 6 + height <= innerHeight ? box.bottom + 6 : Math.max(8, box.top - height - 6);
  menu.style.left = `${Math.max(8, Math.min(innerWidth - width - 8, box.left))}px`;
  menu.style.top = `${Math.max(8, Math.min(innerHeight - height - 8, below))}px`;
}
