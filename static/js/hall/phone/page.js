/** A student's phone: joins the lecture, shows its screen, and sends the student's answers. */
import { announceElement, startAnnouncer } from "../../core/announcer.js";
import { byId, setText } from "../../core/dom.js";
import { joinHall } from "../../core/hall.js";
import { setDirections } from "../../wall/direction.js";
import { Answers } from "./answers.js";
import { closedScreen, receipt, screenOf } from "./screens.js";

const isTest = new URLSearchParams(location.search).has("test");
const main = byId("main");
/** @type {PhoneDocument | null} */
let doc = null;
let isLost = false;
/** Why the server turned this phone away, if it did. */
let refusal = "";
let shownKey = "";
startAnnouncer();

/** @type {Answers} */
const answers = new Answers(document.body.dataset.hall ?? "", (answer) => hall.answer(answer), draw);
const hall = joinHall(
  "phone",
  {
    document(fresh) {
      doc = fresh;
      draw();
      void answers.flush();
    },
    own: (own) => own && answers.confirm(own, own.option),
    status(state, says) {
      isLost = state === "lost";
      refusal = state === "closed" ? says : "";
      draw();
    },
  },
  { phone: answers.id, isTest },
);

function draw() {
  const vote = refusal || doc?.phase !== "open" ? null : doc.vote;
  const reply = vote ? answers.find({ vote: vote.id, round: vote.round }) : undefined;
  const screen = refusal ? closedScreen(refusal) : doc && screenOf(doc, answers, isTest);
  if (screen && screen.key !== shownKey) {
    shownKey = screen.key;
    main.className = screen.look;
    main.replaceChildren(...screen.parts());
    for (const each of main.querySelectorAll("h1, p, .answers")) setDirections(each);
    scrollTo(0, 0);
    // A screen reader starts reading here.
    main.querySelector("h1")?.focus({ preventScroll: true });
    main.querySelectorAll(":scope > :not(details, .answers)").forEach(announceElement);
  }
  for (const choice of main.querySelectorAll("input"))
    choice.checked = Number(choice.value) === (reply?.unsent ?? reply?.counted);
  setText(byId("receipt"), vote ? receipt(vote, answers, isLost) : "");
  const comfort = reply?.unsent
    ? "Your answer is kept and will be sent."
    : vote
      ? "You can still answer."
      : "Trying again…";
  setText(byId("offline"), isLost ? `No connection. ${comfort}` : "");
}
