/** Turns a path on a server into a file of the built site. `server/hosts/web/site/addresses.py` names them alike. */

/**
 * The addresses that name something which has no file of its own, and the query that names it instead.
 * @type {[RegExp, string][]}
 */
const SHARED_FILES = [
  [/^(embed\/[^/]+)\/([^/]+)$/, "$1?step=$2"],
  [/^hall\/([^/]+)$/, "wall?code=$1"],
  [/^hall\/([^/]+)\/console$/, "console?code=$1"],
];

/** Return the file for a path, with the path's query and fragment. @param {string} wanted @param {string[]} languages */
export function fileOf(wanted, languages) {
  const [, path, query = "", fragment] = /^\/?([^?#]*)(?:\?([^#]*))?(.*)$/s.exec(wanted) ?? [];
  if (path.endsWith(".json")) {
    const language = new URLSearchParams(query).get("language") ?? "";
    return languages.includes(language) ? path.replace(/json$/, `${language}.json`) : path;
  }
  if (/\.\w+$/.test(path)) return wanted.replace(/^\//, "");
  const [pattern, shared] = SHARED_FILES.find(([each]) => each.test(path)) ?? [/^$/, "index"];
  const [name, field] = path.replace(pattern, shared).split("?");
  const fields = [field, query].filter(Boolean).join("&");
  return `${name}.html${fields && "?"}${fields}${fragment}`;
}

/** Return the file that holds a page for this query. @param {SitePage["variants"]} variants @param {URLSearchParams} query */
export function variantFor(variants, query) {
  const fits = (/** @type {[string, string]} */ [name, value]) =>
    value === "" ? query.has(name) : query.get(name) === value;
  return variants.find(([fields]) => Object.entries(fields).every(fits))?.[1];
}
