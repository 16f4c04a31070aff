/** Shortcuts find their key under any keyboard layout. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { latinKey } from "../../static/js/core/dom.js";

test("a letter of another alphabet counts as the Latin one in its place", () => {
  const russian = { KeyK: "л", KeyZ: "я", Comma: "б", Period: "ю", BracketLeft: "х", BracketRight: "ъ" };
  const keys = Object.entries(russian).map(([code, key]) => latinKey({ key, code }));
  assert.deepEqual(keys, ["k", "z", ",", ".", "[", "]"]);
  assert.equal(latinKey({ key: "Л", code: "KeyK", shiftKey: true }), "K");
  assert.equal(latinKey({ key: "لا", code: "KeyB" }), "b");
  assert.equal(latinKey({ key: "۲", code: "Digit2" }), "2");
  assert.equal(latinKey({ key: "'", code: "KeyW" }), "w");
});

test("a Latin layout, a named key and AltGr keep what they type", () => {
  assert.equal(latinKey({ key: "z", code: "KeyY" }), "z");
  assert.equal(latinKey({ key: "PageDown", code: "PageDown" }), "PageDown");
  assert.equal(latinKey({ key: "ł", code: "KeyK", ctrlKey: true, altKey: true }), "ł");
});

test("no script compares an event's own key with a letter", () => {
  const folder = new URL("../../static/js/", import.meta.url);
  const comparison = /event\.key(\.toLowerCase\(\))? [!=]== "[a-z]"/;
  const scripts = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(".js"));
  const found = scripts.filter((name) => comparison.test(readFileSync(new URL(name, folder), "utf8")));
  assert.deepEqual(found, []);
});
