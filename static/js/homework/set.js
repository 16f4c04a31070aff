/** The page on which a teacher sets homework. */
import "../header/header.js";
import { byId, isConfirmed, make, makeButton, setText } from "../core/dom.js";
import { ask } from "./api.js";
import { allOwn, forgetOwn, keepOwn, resultsLink } from "./own-list.js";
import { exactly, saying } from "./words.js";

const CHECK_MINUTES = 20;
const form = /** @type {HTMLFormElement} */ (byId("new-homework"));

const chosen = () => /** @type {HTMLInputElement[]} */ ([...form.querySelectorAll("[name=item]:checked")]);
const isOn = (/** @type {string} */ name) => new FormData(form).has(name);

/** Give the items of practice questions the numbers that were typed. Each question takes a minute. */
function numberPractice() {
  const { value, validity } = /** @type {HTMLInputElement} */ (byId("practice-numbers"));
  const [first, last = first] = value.split("-").map(Number);
  for (const box of validity.valid ? form.querySelectorAll("input") : []) {
    if (!box.matches("[name=item][value^='practice/']")) continue;
    box.value = box.value.replace(/\d[\d-]*$/, first === last ? `${first}` : `${first}-${last}`);
    box.dataset.minutes = String(Math.max(1, last - first + 1));
    setText(box.parentElement?.querySelector(".hint") ?? null, `${box.dataset.minutes} min`);
  }
}

function drawTotal() {
  numberPractice();
  const items = chosen();
  const minutes = items.reduce((sum, each) => sum + Number(each.dataset.minutes), 0);
  const total = minutes + (isOn("has_check") ? CHECK_MINUTES : 0);
  const says = `${exactly(items.length, "item")}, about ${total} minutes`;
  setText(byId("total"), items.length === 0 ? "Nothing is chosen yet." : says);
  for (const group of form.querySelectorAll("details")) {
    const count = items.filter((each) => group.contains(each)).length;
    setText(group.querySelector("summary .hint"), count === 0 ? "" : `${count} chosen`);
  }
}

function drawOwn() {
  const rows = allOwn().map((own) => {
    const forget = (/** @type {any} */ { currentTarget }) => {
      if (!isConfirmed(currentTarget, "Saved its link? Press again")) return;
      forgetOwn(own.code);
      drawOwn();
      byId("homework-title").focus();
    };
    const about = { "aria-describedby": `own-${own.code}` };
    return make(
      "li",
      make("p", { id: `own-${own.code}` }, `${own.title} `, make("span.hint", own.code)),
      make("a", { href: resultsLink(own), ...about }, "Results"),
      makeButton("Forget here", forget, { className: "as-link", ...about }),
    );
  });
  byId("own-list").replaceChildren(...rows);
  byId("own").hidden = rows.length === 0;
}

// A browser can't point at a field that's folded away.
byId("practice-numbers").oninvalid = () =>
  byId("practice-numbers").closest("details")?.setAttribute("open", "");
form.oninput = drawTotal;
form.onsubmit = saying("set-says", async () => {
  setText(byId("total"), "Running the simulator to measure the right answers…");
  const { homework, secret } = await ask("create", {
    title: String(new FormData(form).get("title")),
    items: chosen().map((each) => each.value),
    asks_names: isOn("asks_names"),
    has_check: isOn("has_check"),
  }).finally(drawTotal);
  const own = { code: homework.code, secret, title: homework.title, expiresAt: homework.expires_at };
  keepOwn(own);
  location.assign(resultsLink(own));
});
addEventListener("pageshow", () => (drawTotal(), drawOwn()));
drawTotal();
drawOwn();
