/** The self-test. Only a phone can tell whether phones get through, so the speaker scans a code with their own. */
import { address } from "../../core/connection.js";
import { byId, make, setText } from "../../core/dom.js";
import { counted } from "../../core/phrases.js";
import { words } from "../../core/word-marks.js";
import { redraw } from "./redraw.js";

/** How long to wait for the phone before saying what to try. */
const PATIENCE_MS = 20_000;
const VERDICTS = {
  untried: "Not tried yet",
  waiting: "Waiting for your phone…",
  overdue: "✕ Your phone hasn’t got through",
  passed: "✓ Your phone got through",
};

export class SelfTest {
  /** @type {"untried" | "waiting" | "overdue"} */
  #state = "untried";
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #drawAgain = () => {};
  #act;

  /** @param {HallAct} act */
  constructor(act) {
    this.#act = act;
    byId("self-test").onclick = () => this.#start();
  }

  async #start() {
    await this.#act("test");
    clearTimeout(this.#timer);
    this.#enter("waiting");
    this.#timer = setTimeout(() => this.#enter("overdue"), PATIENCE_MS);
  }

  /** @param {"waiting" | "overdue"} state */
  #enter(state) {
    this.#state = state;
    this.#drawAgain();
  }

  /** @param {ConsoleDocument} doc */
  draw(doc) {
    this.#drawAgain = () => this.draw(doc);
    const { reach, here } = doc;
    const state = reach.test ? "passed" : this.#state;
    const isScanning = !reach.problem && (state === "waiting" || state === "overdue");
    const isFailing = !here && (Boolean(reach.problem) || state === "overdue");
    setText(byId("phones-sign"), isFailing ? "!" : here ? `${here}` : "");
    byId("phones-sign").classList.toggle("behind", isFailing);
    byId("reach-problem").hidden = !reach.problem;
    redraw(byId("reach-problem"), reach.problem, () => [make("span", ...words(reach.problem ?? ""))]);
    byId("reach").hidden = Boolean(reach.problem);
    byId("reach").dataset.state = state;
    setText(
      byId("verdict"),
      state === "untried" && here ? `✓ ${counted(here, "phone")} joined` : VERDICTS[state],
    );
    setText(byId("self-test"), state === "untried" ? "Try it" : "Try again");
    byId("by-polling").hidden = reach.test !== "polling";
    byId("remedies").hidden = state !== "overdue";
    byId("scan").hidden = !isScanning;
    if (isScanning && redraw(byId("test-url"), reach.test_url, () => [reach.test_url ?? ""]))
      byId("test-qr").setAttribute("src", address(reach.test_qr ?? ""));
    redraw(byId("addresses"), [reach.addresses, doc.address], () =>
      reach.addresses.map((name, index) => {
        const onchange = () => this.#act("address", { index }).then(() => this.#start());
        const checked = Boolean(doc.url?.startsWith(name));
        return make(
          "label",
          make("input", { type: "radio", name: "address", id: `address-${index}`, checked, onchange }),
          make("b", name),
        );
      }),
    );
  }
}
