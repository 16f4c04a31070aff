// @ts-check
/** The run as a story: the transport bar, the narration, and the verdicts on the cluster's guarantees. */
import { set } from "../diagram/svg.js";
import { byId, make, makeButton, setText } from "../dom.js";
import { aroundData, ownWords } from "../phrases.js";
import { firstAfter, seconds } from "../store.js";

const SPOKEN_EVERY_MS = 3000;
const TIME_EVERY_MS = 90;
/** Verdicts that are always shown. The others appear when broken or on request. */
const MAIN_VERDICTS = ["durable", "linearizable", "one_leader_per_term", "available"];
/** Below this width, in CSS pixels, the row of verdicts may scroll. */
const NARROW = 620;
/** Least time a sentence stays before a less important one replaces it, by weight. */
const READING_MS = [0, 700, 3500, 5000, 5000];
/** Events whose bad news means a broken guarantee. */
const BREAKING = [
  "leader.started",
  "operation.ended",
  "commit.advanced",
  "entry.appended",
  "entry.applied",
  "entry.received",
];
/** A client giving up without an answer, and nothing more. That's old news, and must not displace a loss. */
const GIVEN_UP = / gives up on .*happened\./;
/** Bad news that is frequent and soon resolved. */
const COMMON = ["message.dropped", "operation.retried"];

/** Matches the loss of acknowledged writes. Other violations are told after it. */
const LOST = /acknowledged writes? (is|are) lost/;

/**
 * Return a sentence's importance: losses first, then other broken guarantees, crashes and new leaders, votes
 * and good news, and the rest.
 * @param {Telling} telling
 */
function weight({ name, tone, text }) {
  if (name === "operation.ended" && GIVEN_UP.test(ownWords(text))) return 1;
  if (tone === "bad" && BREAKING.includes(name)) return LOST.test(ownWords(text)) ? 4 : 3;
  if (name === "leader.started" || (tone === "bad" && !COMMON.includes(name))) return 2;
  return tone === "info" || tone === null ? 0 : 1;
}

/** A text of up to this many characters always fits its box. */
const SHORT_CHARACTERS = 70;
/** The most switches to name in the label of a modified run. */
const NAMED_MAX = 3;
const PLAY_SIGN = "M2,0.5L11,6L2,11.5z";
const PAUSE_SIGN = "M2,0.5h3v11h-3zM7.5,0.5h3v11h-3z";

export class Story {
  #newest = -2;
  #run = -1;
  /** The event that the current sentence describes. */
  #told = -1;
  #timeAtMs = 0;
  #spokenAtMs = -SPOKEN_EVERY_MS;
  #spoken = -2;
  /** The next sentence for screen readers. @type {Telling | undefined} */
  #due;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #later;
  #allVerdicts = false;
  /** The state for which the row of verdicts was last fitted. */
  #fitted = "";
  /** @type {Record<string, Verdict> | null} */
  #verdicts = null;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    byId("play").addEventListener("click", () => (page.isPlaying ? page.pause() : page.play()));
    byId("step").addEventListener("click", () => page.stepBy(1));
    byId("step-back").addEventListener("click", () => page.stepBy(-1));
    const follow = byId("follow");
    follow.addEventListener("click", () => page.playback(page.store.follows ? "steady" : "follow"));
    const speed = /** @type {HTMLSelectElement} */ (byId("speed"));
    speed.addEventListener("change", () => page.playback("speed", Number(speed.value)));
    byId("show-table").addEventListener("click", () => page.open("table"));
    byId("narration-why").addEventListener("click", () => page.why(this.#told));
    byId("narration-replay").addEventListener("click", () => page.replayMoment());
    document.getElementById("show-ledger")?.addEventListener("click", () => page.open("ledger"));
    new ResizeObserver(() =>
      requestAnimationFrame(() => {
        this.#fitted = "";
        if (this.#verdicts) this.#drawVerdicts(this.#verdicts);
      }),
    ).observe(byId("diagram"));
  }

  /** Update after every change of the run. */
  change() {
    const { store, isPlaying } = this.page;
    showTransport(store, isPlaying);
    setText(byId("seed"), `seed ${store.start.seed}`);
    const title = document.getElementById("system-title");
    setText(title, store.state?.run.title ?? title?.dataset.otherwise ?? "");
    if (store.run !== this.#run) this.#forget();
    // During playback, `tick` decides when to show a sentence.
    if (store.viewUs !== null || !isPlaying || this.#tellings.length === 0) {
      setText(byId("time"), seconds(store.shownUs));
      this.#tell(this.#tellings, store.shownUs);
    }
    if (store.state) showModified(store.state.run.modified);
    if (store.state && store.state.verdicts !== this.#verdicts) this.#drawVerdicts(store.state.verdicts);
  }

  /**
   * Update in every frame.
   * @param {number} timeUs @param {number} atMs
   * @param {number} rate virtual seconds per real second @param {string} [caption] what the diagram tells
   */
  tick(timeUs, atMs, rate, caption = "") {
    if (this.page.isPlaying && atMs - this.#timeAtMs < TIME_EVERY_MS) return;
    this.#timeAtMs = atMs;
    setText(byId("time"), seconds(timeUs));
    const isSlow = this.page.isPlaying && rate < this.page.store.speed;
    showPace(this.page.store, this.page.isPlaying ? rate : this.page.store.speed);
    // Nobody can follow two voices. The narrator waits until the diagram has told its part.
    this.#waits = isSlow && caption !== "";
    byId("narration").classList.toggle("waits", this.#waits);
    const tellings = this.#tellings;
    // Frames arrive ahead of the time shown, so wait until it reaches each sentence.
    if (tellings.length > 0) this.#tell(tellings, timeUs);
    this.#speak(tellings[firstAfter(tellings, timeUs) - 1], atMs, caption);
  }

  /** The sentences that may be shown. @returns {Telling[]} */
  get #tellings() {
    const { store, keepsLosses } = this.page;
    return keepsLosses ? store.tellings.filter(({ text }) => !LOST.test(ownWords(text))) : store.tellings;
  }

  // --- the sentence of the moment ----------------------------------------------------------------

  /** Reset for another run or branch. */
  #forget() {
    this.#run = this.page.store.run;
    this.#newest = -2;
    this.#readUntilMs = 0;
    this.#spoken = -2;
    this.#spokenAtMs = -SPOKEN_EVERY_MS;
    setText(byId("spoken"), "");
  }

  /** @param {Telling[]} tellings oldest first @param {number} untilUs the time that is shown */
  #tell(tellings, untilUs) {
    const end = firstAfter(tellings, untilUs);
    let telling = tellings[end - 1];
    if (telling === undefined) {
      setText(byId("narration-time"), "");
      setText(byId("narration-before"), "");
      byId("narration").dataset.tone = "info";
      byId("narration-tools").hidden = true;
      if (this.#newest !== -1) setText(byId("narration-text"), "Nothing has happened yet.");
      this.#newest = -1;
      return;
    }
    if (telling.sequence === this.#newest || (this.#waits && this.#newest >= 0)) return;
    const latest = telling;
    // After a jump, show the new moment's sentence at once.
    const isOther = latest.sequence < this.#newest || this.#newest < 0;
    const isChosen = isOther || !this.page.isPlaying;
    let first = end - 1;
    if (this.page.store.viewUs !== null && isChosen)
      while (first > 0 && tellings[first - 1].at_us === latest.at_us) first--;
    if (isOther || (this.page.store.viewUs !== null && isChosen)) this.#newest = tellings[first].sequence - 1;
    // If several sentences are due at once, show the most important one, for long enough to read it.
    for (let place = end - 1; place >= 0 && tellings[place].sequence > this.#newest; place--) {
      if (weight(tellings[place]) > weight(telling)) telling = tellings[place];
    }
    const nowMs = performance.now();
    if (!isChosen && nowMs < this.#readUntilMs && weight(telling) < this.#weight && this.#newest !== -1)
      return;
    this.#newest = latest.sequence;
    this.#weight = weight(telling);
    this.#readUntilMs = nowMs + READING_MS[this.#weight];
    byId("narration").dataset.tone = telling.tone ?? "info";
    setText(byId("narration-time"), `${seconds(telling.at_us)} —`);
    const before = tellings[tellings.indexOf(telling) - 1];
    setText(byId("narration-before"), before ? `${seconds(before.at_us)} — ${before.text}` : "");
    this.#told = telling.sequence;
    byId("narration-tools").hidden = false;
    byId("narration-text").replaceChildren(...marked(telling.text));
    fit(byId("narration"), telling.text);
  }

  /** The weight of the current sentence, and how long it is protected from lighter ones. */
  #weight = 0;
  #readUntilMs = 0;
  /** True while the diagram's caption tells what happens. */
  #waits = false;

  /**
   * Announce the diagram's caption, or else the latest sentence now and then: a screen reader can't keep up
   * with all of them.
   * @param {Telling | undefined} telling @param {number} atMs @param {string} [caption]
   */
  #speak(telling, atMs, caption = "") {
    this.#due = telling;
    if (caption !== "") {
      this.#spoken = telling?.sequence ?? -2; // The caption says the same.
      this.#spokenAtMs = atMs;
      return setText(byId("spoken"), caption);
    }
    if (telling === undefined || telling.sequence === this.#spoken) return;
    const waitMs = this.#spokenAtMs + SPOKEN_EVERY_MS - atMs;
    if (waitMs > 0) {
      // While paused, there is no next frame to trigger the announcement.
      if (!this.page.isPlaying)
        this.#later ??= setTimeout(() => {
          this.#later = undefined;
          this.#speak(this.#due, performance.now());
        }, waitMs);
      return;
    }
    this.#spoken = telling.sequence;
    this.#spokenAtMs = atMs;
    setText(byId("spoken"), `${seconds(telling.at_us, 1)}: ${telling.text}`);
  }

  // --- verdicts ----------------------------------------------------------------------------------

  /** @param {Record<string, Verdict>} verdicts */
  #drawVerdicts(verdicts) {
    this.#verdicts = verdicts;
    const host = byId("verdicts");
    const keys = Object.keys(verdicts).sort((a, b) => rank(a) - rank(b));
    // Where people promote, two leaders never share a term, so that verdict would reassure for nothing.
    const { run, settings } = this.page.store.state ?? {};
    const idle = run?.words && settings?.protocol === "primary" ? "one_leader_per_term" : "";
    const shown = keys.filter(
      (key) =>
        this.#allVerdicts || (MAIN_VERDICTS.includes(key) && key !== idle) || verdicts[key].held === false,
    );
    const chips = [...host.querySelectorAll("button[data-verdict]")];
    if (chips.map((chip) => chip.getAttribute("data-verdict")).join() !== shown.join()) {
      host.replaceChildren(...shown.map((key) => this.#makeChip(key)));
      if (shown.length < keys.length || this.#allVerdicts) host.append(this.#makeMore());
    }
    for (const chip of host.querySelectorAll("button[data-verdict]"))
      drawChip(chip, verdicts[chip.getAttribute("data-verdict") ?? ""]);
    this.#fitVerdicts(host, verdicts);
  }

  /**
   * Make the row of verdicts fit. First shorten the chips, then move them behind the last one: intact
   * guarantees before broken ones, and the main ones last.
   * @param {HTMLElement} host @param {Record<string, Verdict>} verdicts
   */
  #fitVerdicts(host, verdicts) {
    // Measuring costs a layout, so do it only if the words on the chips have changed.
    const words = Object.values(verdicts).map(({ held, title, brief }) => [
      title,
      held === false ? brief : held,
    ]);
    const fitted = `${this.#allVerdicts} ${words}`;
    if (fitted === this.#fitted) return;
    this.#fitted = fitted;
    host.classList.remove("short", "terse");
    const chips = [...host.querySelectorAll("[data-verdict]")];
    for (const chip of chips) chip.removeAttribute("data-behind");
    host.classList.toggle("all", this.#allVerdicts);
    this.#nameMore(host, verdicts);
    if (this.#allVerdicts || innerWidth < NARROW) return; // On a phone, the row scrolls.
    const hide = [
      ...["short", "terse"].map((name) => () => host.classList.add(name)),
      ...chips.reverse().map((chip) => () => chip.setAttribute("data-behind", "")),
    ];
    for (const next of hide) {
      if (host.scrollWidth <= host.clientWidth) return;
      next();
      this.#nameMore(host, verdicts);
    }
  }

  /** Write the number of hidden verdicts on the last chip. @param {HTMLElement} host @param {Record<string, Verdict>} verdicts */
  #nameMore(host, verdicts) {
    const more = host.querySelector(".more");
    if (more === null || this.#allVerdicts) return;
    const shown = [...host.querySelectorAll("[data-verdict]")]
      .filter((chip) => chip.checkVisibility())
      .map((chip) => chip.getAttribute("data-verdict"));
    const hidden = Object.keys(verdicts).filter((key) => !shown.includes(key));
    const broken = hidden.filter((key) => verdicts[key].held === false).length;
    setText(more, `+${hidden.length} more${broken > 0 ? " ✗" : ""}`);
    more.setAttribute(
      "aria-label",
      `Show ${hidden.length} more guarantees${broken > 0 ? `, ${broken} of them broken` : ""}`,
    );
  }

  /** @param {string} key */
  #makeChip(key) {
    const chip = makeButton("", () => this.page.judge(key), {
      className: "",
      "data-verdict": key,
      "aria-expanded": "false",
    });
    chip.append(make("b"), " ", make("span"));
    return chip;
  }

  #makeMore() {
    const turn = () => {
      this.#allVerdicts = !this.#allVerdicts;
      byId("verdicts").replaceChildren();
      if (this.#verdicts) this.#drawVerdicts(this.#verdicts);
      /** @type {HTMLElement | null} */ (byId("verdicts").querySelector(".more"))?.focus();
    };
    return makeButton("fewer", turn, {
      className: "more",
      "aria-expanded": this.#allVerdicts,
      "aria-label": "Show fewer guarantees",
    });
  }
}

/** Show the state of playback in the transport bar. @param {import("../store.js").Store} store @param {boolean} isPlaying */
export function showTransport(store, isPlaying) {
  setText(byId("play-words"), isPlaying ? "Pause" : "Play");
  set(byId("play"), { "aria-label": isPlaying ? "Pause playback" : "Play" });
  set(byId("play-sign"), { d: isPlaying ? PAUSE_SIGN : PLAY_SIGN });
  byId("follow").setAttribute("aria-pressed", String(store.follows));
  setText(byId("count"), `${(store.sequence + 1).toLocaleString("en")} events`);
  const select = /** @type {HTMLSelectElement} */ (byId("speed"));
  const value = String(store.speed);
  if (select.value === value) return;
  if (![...select.options].some((option) => option.value === value))
    select.add(new Option(`${value}×`, value));
  select.value = value;
}

/** Say beside the clock when playback leaves its usual speed. @param {import("../store.js").Store} store @param {number} rate virtual seconds per real second */
export function showPace({ speed, isRealTime }, rate) {
  const times = (/** @type {number} */ factor) =>
    `${factor.toLocaleString("en", { maximumSignificantDigits: 2 })}×`;
  const slowed = rate < speed ? `${rate.toPrecision(rate < 0.1 ? 1 : 2)}×` : "";
  const real = rate < 1 ? `${times(1 / rate)} slower` : rate > 1 ? `${times(rate)} faster` : "real time";
  byId("pace").classList.toggle("real", isRealTime);
  setText(byId("pace"), isRealTime ? real : slowed);
}

/** Warn on every page that safety switches are off. @param {string[]} modified the safety switches that are off */
function showModified(modified) {
  const badge = document.getElementById("modified");
  if (badge === null) return;
  badge.hidden = modified.length === 0;
  const named = modified.slice(0, modified.length > NAMED_MAX ? NAMED_MAX - 1 : NAMED_MAX);
  const more = modified.length - named.length;
  setText(badge, `⚠ Modified: ${named.join(", ")}${more > 0 ? ` and ${more} more` : ""} off`);
}

/** @param {string} key */
function rank(key) {
  const place = MAIN_VERDICTS.indexOf(key);
  return place < 0 ? MAIN_VERDICTS.length : place;
}

/** @param {Element} chip @param {Verdict} verdict */
function drawChip(chip, { held, title, says, brief }) {
  const isMain = MAIN_VERDICTS.includes(chip.getAttribute("data-verdict") ?? "");
  chip.className = `${held === null ? "open" : held ? "held" : "broken"}${isMain ? "" : " extra"}`;
  setText(
    /** @type {Element} */ (chip.firstElementChild),
    `${held === null ? "–" : held ? "✓" : "✗"} ${title}`,
  );
  setText(/** @type {Element} */ (chip.lastElementChild), held === false ? brief : "");
  chip.setAttribute(
    "aria-label",
    `${title}${held === false ? ` ${brief}. ${says}` : ""}: ${held === null ? "not judged yet" : held ? "holds" : "broken"}`,
  );
}

/** Turn a sentence into nodes, with log entries such as `x=3` set as code. @param {string} text @returns {(Node | string)[]} */
export function marked(text) {
  return aroundData(text).map((part, place) =>
    place % 2 === 1 && part.includes("=") ? make("code", {}, part) : part,
  );
}

/** Use smaller type for a sentence that's too long for its box. Measuring costs a layout, so skip short ones. @param {HTMLElement} box @param {string} text */
function fit(box, text) {
  box.classList.remove("long");
  if (text.length > SHORT_CHARACTERS) box.classList.toggle("long", box.scrollHeight > box.clientHeight + 1);
}
