/** The buttons that bring a homework's most missed questions into a lecture. */
import { address } from "../core/connection.js";
import { linkTo, post, textOf } from "./draft.js";

/**
 * @param {() => unknown} opening returns the fields of their running order
 * @param {(id: string, work: () => Promise<unknown>) => unknown} offer gives a button its work
 */
export function offerOpener(opening, offer) {
  const draft = () => {
    const { order, ...head } = /** @type {{ order: object[] }} */ (opening());
    return /** @type {any} */ ({ head, entries: order.map((fields) => ({ fields })) });
  };
  offer("present", async () => {
    const hall = await post("halls", JSON.stringify({ order: textOf(draft()) }));
    location.assign(address(`hall/${hall.code}`));
  });
  offer("edit", async () => location.assign(await linkTo(draft())));
}
