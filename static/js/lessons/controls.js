// @ts-check
/** Hides the controls that a lesson step locks, and says so. The server refuses their commands too. */

import { make } from "../core/dom.js";

/** A control or group of controls, and its commands. It stays if at least one of them is available. @type {[string, string[]][]} */
const CONTROLS = [
  ['.group:has(> [data-setting="replication"])', ["set replication quorum"]],
  ['.group:has(> [data-setting="failover"])', ["set failover manual"]],
  ["#write-form", ["write x 1"]],
  ["#reads", ["set reads B"]],
  ["#read-form", ["read x"]],
  ["#cas-form", ["cas x 1 2"]],
  [".setting:has(#write-to)", ["write x 1", "cas x 1 2", "delete x"]],
  [".row:has(> #delete)", ["delete x"]],
  ["#operations details", ["write x 1", "cas x 1 2", "delete x"]],
  ["#operations", ["write x 1", "read x"]],
  [".group:has(> #load)", ["load stop"]],
  [".group:has(> #sharding)", ["set shards 2", "set sharding range", "rebalance"]],
  [".setting:has(#clock)", ["set clock 80 on A"]],
  [".field:has(> #latency)", ["set latency 100ms"]],
  [".field:has(> #loss)", ["loss all 5%"]],
  ["#heal", ["heal"]],
  [".group:has(#heal)", ["set latency 100ms", "loss all 5%", "heal"]],
  ["#switches", ["set fencing off"]],
  ["#read-rules", ["set session none"]],
  [".group:has(> #switches)", ["set fencing off", "set session none"]],
  [".group:has(> .row > #add-node)", ["add D"]],
  [
    "#inspector",
    [
      "kill A",
      "pause A",
      "partition A | B C",
      "latency A B 1s",
      "promote B",
      "switchover B",
      "remove B",
      "set clock 80 on A",
    ],
  ],
];

/** Return whether a step allows a command, by the same rule as the server. @param {LessonOffers | null} offers @param {string} text */
export function isOffered(offers, text) {
  if (offers === null) return true;
  const words = text.toLowerCase().split(/\s+/);
  const begins = (/** @type {string} */ entry) =>
    entry
      .toLowerCase()
      .split(/\s+/)
      .every((word, place) => words[place] === word);
  return !offers.lock.some(begins) && (offers.only === null || offers.only.some(begins));
}

/** Hide the controls that a step locks, and say so. @param {LessonOffers | null} offers */
export function hideControls(offers) {
  for (const [selector, commands] of CONTROLS) {
    const isKept = !commands.some((text) => isOffered(offers, text));
    for (const control of document.querySelectorAll(`.side ${selector}`))
      control.toggleAttribute("data-kept", isKept);
  }
  // A real system's settings are built later, once its preset has loaded.
  document.body.toggleAttribute("data-settings-locked", !isOffered(offers, "set acks 1"));
  const isBare = offers?.only?.length === 0;
  document.body.toggleAttribute("data-bare", isBare); // The cluster takes over the controls' space.
  const says = document.getElementById("kept-says") ?? make("p", { id: "kept-says", className: "hint" });
  says.textContent = `This step needs no ${isBare ? "" : "other "}controls. Choose “Explore freely” to get all of them.`;
  says.hidden = offers === null;
  document.querySelector(".side")?.append(says);
}
