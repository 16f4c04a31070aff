/** The homework that was set in this browser, with the secrets of its results. */
import { address } from "../core/connection.js";
import { Kept } from "../core/kept.js";

/** @typedef {{ code: string, secret: string, title: string, expiresAt: number }} OwnHomework */

const kept = new Kept("homework/set/");

/** Return a results page's address. A browser sends its fragment to no server. @param {{ code: string, secret: string }} own */
export const resultsLink = ({ code, secret }) => `${address("teach/homework/results")}#${code}-${secret}`;

/** @param {OwnHomework} own */
export const keepOwn = (own) => kept.set(own.code, JSON.stringify(own));

/** @param {string} code */
export const forgetOwn = (code) => kept.set(code, null);

/**
 * Return them, newest first. `expiresAt` only gives that order: every use postpones the real date, and this
 * browser doesn't hear of the students'.
 * @returns {OwnHomework[]}
 */
export const allOwn = () =>
  kept
    .names()
    .map((name) => kept.parsed(name))
    .filter((each) => each?.secret)
    .sort((a, b) => b.expiresAt - a.expiresAt);
