/** The glossary's filter. */
import { byId } from "../core/dom.js";
import { counted } from "../core/phrases.js";
import "../header/header.js";

const field = /** @type {HTMLInputElement} */ (byId("filter"));

/** Return a text's words, each after a space, without case, punctuation or British endings. @param {string | null | undefined} text */
const plain = (text) =>
  ` ${(text ?? "").normalize("NFKC").toLowerCase()}`
    .replace(/[^\p{L}\p{N}]+/gu, " ")
    .replaceAll("z", "s")
    .trimEnd();

const lists = [...document.querySelectorAll("dl")].map((list) => ({
  list,
  rows: [...list.children].map((row) => ({
    row,
    // The best place for a match comes first.
    texts: ["dt", ".aliases", "dd > p"].map((part) => plain(row.querySelector(part)?.textContent)),
  })),
}));

function filter() {
  const typed = field.value.trim();
  const words = plain(typed).match(/ \S+/g) ?? [];
  const has = (/** @type {string} */ text) => words.every((word) => text.includes(word));
  const found = lists.flatMap(({ list, rows }) => {
    const ranked = rows.map(({ row, texts }) => {
      const tests = [texts[0] === words.join(""), ...texts.map(has), has(texts.join(""))];
      return { row, rank: typed === "" ? 0 : words.length === 0 ? -1 : tests.indexOf(true) };
    });
    for (const { row, rank } of ranked) row.toggleAttribute("hidden", rank < 0);
    list.append(...ranked.sort((a, b) => a.rank - b.rank).map(({ row }) => row));
    const count = ranked.filter(({ rank }) => rank >= 0).length;
    return count === 0 ? [] : counted(count, list.dataset.noun ?? "");
  });
  byId("letters").hidden = typed !== "";
  byId("filter-says").textContent =
    typed === ""
      ? ""
      : found.length > 0
        ? `Found ${found.join(" and ")}.`
        : `Nothing here mentions “${typed.slice(0, 60)}”. Try a shorter word.`;
}

field.addEventListener("input", filter);
// A link may lead to a term that the filter hides.
addEventListener("hashchange", () => {
  const target = document.querySelector(":target");
  if (!target?.closest("[hidden]")) return;
  field.value = "";
  filter();
  target.scrollIntoView();
});
if (field.value) filter();
