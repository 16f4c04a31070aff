/** Finds the last thing that happened in a run: its last command, and what came of it. */
import { firstAfter } from "../core/store.js";

/** After this long without news, a run counts as idle. */
const IDLE_US = 2_000_000;
/** Whatever came this soon before the command is part of the story, such as the write before a crash. */
const STORY_GAP_US = 4_000_000;
/** The longest story. Some systems take half a minute to notice a crash. */
const STORY_US_MAX = 60_000_000;

/** @param {Step} step */
const isCommand = ({ name }) => name === "command.accepted";
/** @param {Step} step */
const isNews = (step) => step.text !== null || isCommand(step);

/** Return whether anything has happened after a time. @param {Step[]} steps @param {number} us */
export const hasNews = (steps, us) => steps.slice(firstAfter(steps, us)).some(isNews);

/**
 * Return when the last thing happened, or null if the run isn't idle or has had no news.
 * @param {Pick<Page["store"], "steps" | "nowUs" | "newest">} store
 */
export function lastHappening({ steps, nowUs, newest }) {
  const news = steps.filter(isNews).reverse();
  const isLoaded = Object.values(newest?.clients ?? {}).some(({ load }) => load.write || load.read);
  if (isLoaded || news.length === 0 || nowUs - news[0].at_us < IDLE_US) return null;
  const toUs = news[0].at_us;
  let [fromUs, hasCommand] = [toUs, false];
  for (const step of news) {
    if (toUs - step.at_us > STORY_US_MAX || (hasCommand && fromUs - step.at_us > STORY_GAP_US)) break;
    fromUs = step.at_us;
    hasCommand ||= isCommand(step);
  }
  return { fromUs, toUs };
}
