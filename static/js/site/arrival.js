/** Does for a page what a server's route does before it sends one: reads the query and the cookie. */
import { Kept } from "../core/kept.js";
import { variantFor } from "./addresses.js";
import { ROOT, address, course, freshName, here, isEmbed, prefixOf } from "./here.js";

const query = new URLSearchParams(location.search);
const { body } = document;
const PRESENTED =
  /^(play|compare(\/own)?|systems(\/[^/]+)?|(lessons|interview|challenges|outages|practice|teach)\/[^/]+)$/;
/** The fields of a frame's address that set up the frame and not its run. */
const FRAME_FIELD = /^(theme|start|size)=/;

/** True unless one of the site's own pages led here. A link can hide its referrer, and so does a forwarder's folder. */
export const isFromOutside = !(
  document.referrer.startsWith(ROOT) &&
  /^(index\.html|(?!.*\/index\.html).*\.html)?$/.test(document.referrer.slice(ROOT.length).split("?")[0])
);

/** The pages whose run has left its recording behind. */
export const visited = new Kept(prefixOf("visited"));

/** True if no saved progress affects this page's run. An embed always starts fresh, unless a course platform restores it. */
export const isNewcomer = isEmbed ? !course?.saved : visited.get(here.path) === null;

/** The step that the address names, if the lesson has it, and unless a newcomer starts there anyway. */
export const namedStep = (() => {
  const steps = [...document.querySelectorAll("#lesson .step")].map((each) => each.getAttribute("data-step"));
  const place = steps.indexOf(query.get("step"));
  return place < (isNewcomer ? 1 : 0) ? null : steps[place];
})();

/** The lesson's title. A frame of slides has no lesson yet, so the page that forwards there passes it on. */
export const lessonTitle =
  document.getElementById("lesson-title")?.textContent ?? (query.has("address") ? query.get("title") : null);

/** Return the URL of another file, if that holds what the query asks for. */
export function elsewhere() {
  // Scripts read the language from the query, which a link to a translation's file may lack.
  const language = here.variants.find(([, file]) => file === here.file)?.[0].language;
  if (language && !query.has("language"))
    return `${location.pathname}?${new URLSearchParams([...query, ["language", language]])}${location.hash}`;
  const step = query.get("step") ?? "";
  if (Object.hasOwn(here.moved, step)) {
    const moved = new URL(address(here.moved[step]));
    for (const [name, value] of query) if (name !== "step") moved.searchParams.append(name, value);
    return moved.href;
  }
  const file = variantFor(here.variants, query) ?? here.file;
  if (file !== here.file) return ROOT + file + location.search + location.hash;
  // Slides come last, because they take the language and the title from this file.
  const from = `?${new URLSearchParams({ address: `/${here.path}${location.search}` })}`;
  if ((query.has("present") || query.has("notes")) && PRESENTED.test(here.path))
    return address((query.has("notes") ? "console" : "wall") + from);
  if (isEmbed && (query.has("vote") || (query.get("size") === "wall" && "framed" in body.dataset)))
    return address(`embed/slides.html${from}&${new URLSearchParams({ title: lessonTitle ?? "" })}`);
  return null;
}

/** Return the sentence for a lecture that the editor is to start from, if the site has none of that name. */
export function missingLecture() {
  const name = here.path === "teach/new" ? query.get("from") : null;
  if (name === null || here.variants.some(([fields]) => fields.from === name)) return null;
  return `There’s no lecture called ${name.slice(0, 60)} here.`;
}

/** The path and query of the page that this wall, console or frame shows as slides. */
export const presented = query.get("address");

/** Put into the page what a server would have rendered. */
export function arrive() {
  // A reload, and leaving the wall, start from the presented page.
  if (presented !== null && here.file.match(/^(wall|console|embed\/slides)\.html$/)) {
    const page = new URL(address(presented));
    if (page.href.startsWith(ROOT)) history.replaceState(null, "", page);
  }
  const asked = isEmbed ? new URLSearchParams(location.search).get("theme") : null;
  const theme = [asked, chosenTheme()].find((each) => each === "light" || each === "dark");
  if (theme) document.documentElement.dataset.theme = theme;
  body.toggleAttribute("data-outside-link", isFromOutside);
  if ("room" in body.dataset) body.dataset.room = freshName();
  if ("hall" in body.dataset) body.dataset.hall = query.get("code") ?? "";
  if (body.dataset.page === "embed") readFrame();
  readStep();
  for (const code of document.querySelectorAll(".frame-code"))
    code.textContent =
      code.textContent?.replace(/src="([^"]+)"/, (_, to) => `src="${new URL(to, location.href)}"`) ?? "";
}

function chosenTheme() {
  try {
    return /(?:^|; )theme=(\w+)/.exec(document.cookie)?.[1];
  } catch {
    return null; // A sandboxed frame has no cookies.
  }
}

function readFrame() {
  if (query.get("start") === "paused") body.dataset.start = "paused";
  if (body.dataset.scenario !== "") {
    const lookMs = Number(query.get("look") || NaN);
    if (lookMs >= 0) body.dataset.look = String(Math.round(lookMs * 1000));
    return;
  }
  const fields = location.search.slice(1).split("&");
  const link = (body.dataset.link = fields.filter((each) => each && !FRAME_FIELD.test(each)).join("&"));
  if (link) document.getElementById("open-whole")?.setAttribute("href", address(`play?${link}`));
}

function readStep() {
  const [lesson, step] = [document.getElementById("lesson"), query.get("step") ?? ""];
  if (!lesson?.querySelector(`.step[data-step="${CSS.escape(step)}"]`)) return;
  if (namedStep !== null) lesson.dataset.step = step;
  if (!("interview" in body.dataset))
    for (const each of lesson.querySelectorAll(".step"))
      each.toggleAttribute("hidden", each.getAttribute("data-step") !== step);
  document.getElementById("stage-bar")?.removeAttribute("data-fresh");
  const whole = /** @type {HTMLAnchorElement | null} */ (document.getElementById("open-whole"));
  if (whole) whole.search += `${whole.search && "&"}step=${step}`;
}
