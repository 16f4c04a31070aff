/** Shows how a pasted file was read. */
import { byId, make, setText } from "../../core/dom.js";
import { counted } from "../../core/phrases.js";

/** @param {number} line @param {string} code @param {string} [note] */
const fileLine = (line, code, note = "") =>
  make(
    "li",
    make("small", `line ${line}`),
    " ",
    make("span", ...(code ? [make("code", code)] : []), ` ${note}`),
  );

/** @param {SetupRemark} remark */
const remark = ({ line, name, says }) => fileLine(line, name, says);

/** List the file's problems, and what was used, assumed, tried and ignored. @param {Setup} setup */
export function showSetup(setup) {
  const { title, system, used, ignored, ignored_count, problems, cautions, assumed, faults, variants } =
    setup;
  byId("problems").hidden = problems.length === 0;
  const verb = problems.length === 1 ? "doesn’t do what it says" : "don’t do what they say";
  setText(byId("problems-title"), `${counted(problems.length, "line")} of your file ${verb}`);
  byId("problem-lines").replaceChildren(...problems.map(remark));
  for (const section of document.querySelectorAll("[data-needs-verdict]"))
    section.toggleAttribute("hidden", faults.length === 0);
  setText(byId("read-as"), `We read it as ${title}.`);
  byId("used").replaceChildren(
    ...used.map(({ line, name, value, note }) => fileLine(line, `${name} = ${value || "''"}`, note)),
    make(
      "li",
      used.length > 0
        ? "Everything else has its default."
        : "Nothing here changes how writes are replicated, so the defaults apply.",
    ),
  );
  byId("cautions").replaceChildren(...cautions.map(remark));
  byId("assumed").replaceChildren(...assumed.map((each) => make("li", each)));
  byId("tried").replaceChildren(
    ...faults.map((each) => make("li", make("b", `${each.title}. `), each.tried)),
    ...variants.map((each) => make("li", each)),
  );
  for (const basis of document.querySelectorAll("#result [data-system]"))
    basis.toggleAttribute("hidden", basis.getAttribute("data-system") !== system);
  const cut = ignored_count > ignored.length ? ` (the first ${ignored.length} are listed)` : "";
  setText(byId("ignored-title"), `Ignored: ${counted(ignored_count, "line")}${cut}`);
  byId("ignored").replaceChildren(
    ...[...new Set(ignored.map(({ says }) => says))].map((why) => {
      const lines = ignored.filter(({ says }) => says === why).map(({ line, name }) => fileLine(line, name));
      const list = make("ul.file-lines", ...lines);
      return make("details", { open: lines.length <= 3 }, make("summary", `${why} (${lines.length})`), list);
    }),
  );
}
