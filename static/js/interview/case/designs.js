/** The debrief's two designs: the candidate's choices, beside the case's own and the reasons for them. */
import { confirmed } from "../../core/choice.js";
import { make, makeButton } from "../../core/dom.js";
import { pickText } from "./choose.js";
import { section, words } from "./parts.js";

/** Return the comparison, or only the candidate's design if the case gives no reasons. @param {import("./interview.js").Interview} interview */
export function designs(interview) {
  const { choices } = interview.case;
  if (!choices.some(({ why }) => why)) {
    const items = choices.map((choice) => make("li", ...words(pickText(interview, choice))));
    return section("debrief-list", "Your design", make("ul", ...items));
  }
  const differs = (/** @type {CaseChoice} */ choice) => interview.design[choice.id] !== choice.default;
  const rows = choices.map((choice) => {
    const ours = choice.options.find(({ id }) => id === choice.default)?.text ?? "";
    const verdict = differs(choice) ? make("b", "Instead: ", ...words(ours)) : "The same";
    return make(
      "tr",
      make(
        "th",
        { scope: "row" },
        make("small", ...words(choice.ask)),
        " ",
        ...words(pickText(interview, choice)),
      ),
      make("td", verdict, " ", make("small", ...words(choice.why))),
    );
  });
  const titles = ["Your design", "A design that holds"].map((text) => make("th", { scope: "col" }, text));
  const table = make("table", make("thead", make("tr", ...titles)), make("tbody", ...rows));
  const run = makeButton("Run the design that holds", async () => {
    const says =
      "The design that holds takes the place of your choices, and your reasons for them are removed.";
    if (await confirmed("Replace your design?", says, "Replace it")) interview.tryDefaultDesign();
  });
  return section("debrief-designs", "Choice by choice", table, ...(choices.some(differs) ? [run] : []));
}
