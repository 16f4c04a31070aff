/** Keeps a lesson or a question on the path that its address names. A plain file is the same for every path, so the page does this. */
import { address } from "../core/connection.js";
import { byId, make } from "../core/dom.js";
import { kept } from "../core/kept.js";

/** @typedef {{ page: string, path: string, title: string, press: string }} Onward */

/** Return an address on a path, with the visit's other options. @param {Pick<Onward, "page" | "path">} onward */
export function addressOnPath({ page, path }) {
  const query = new URLSearchParams(location.search);
  for (const name of ["step", "at"]) query.delete(name);
  query.set("path", path);
  return address(`${page}?${query}`);
}

/** Show the lesson's place on its path, and lead to what comes next there. @param {HTMLElement} root */
export function followPath(root) {
  /** @type {Record<string, { title: string, place: number, count: number, next: Onward | null }>} */
  const paths = JSON.parse(root.dataset.paths ?? "{}");
  const usual = kept.get("path") === "all" ? undefined : root.dataset.usualPath;
  const name = new URLSearchParams(location.search).get("path") ?? usual ?? "";
  if (!Object.hasOwn(paths, name)) return;
  const { title, place, count, next } = paths[name];
  if (root.dataset.kind === "lesson") kept.set("path", name); // The list then continues this path.
  const href = addressOnPath(next ?? { page: "lessons", path: name });
  Object.assign(root.dataset, { onward: href, press: next ? `${next.press} →` : "Finish" });
  byId("lesson-place").textContent = `${title}: ${place} of ${count}`;
  byId("afterwards").replaceChildren(
    next ? "Next: " : `That was the last lesson of “${title}”. `,
    make("a", { href }, next?.title ?? "Back to the list"),
  );
  document.getElementById("question-place")?.replaceChildren(`Question ${place} of ${count}`);
  for (const other of /** @type {NodeListOf<HTMLAnchorElement>} */ (root.querySelectorAll("a[hreflang]")))
    other.search += `${other.search && "&"}path=${name}`;
}
