// @ts-check
/**
 * Gives the engine's worker one file from Cache Storage: see `machine-code.js`. The file's name changes with its
 * content, and no page is in this scope, so nothing can be out of date.
 */
const scope = /** @type {any} */ (self);

/**
 * Return whether a request is `fetchCopy`'s. Don't read its `cache`: that crashes the tab while Chromium's
 * developer tools disable the cache.
 * @param {Request} request
 */
const wantsCopy = ({ url, mode }) => mode === "same-origin" && url.endsWith(".wasm");

scope.oninstall = () => scope.skipWaiting();
scope.onactivate = (/** @type {any} */ event) => event.waitUntil(scope.clients.claim());
scope.onfetch = (/** @type {any} */ event) => {
  if (wantsCopy(event.request))
    event.respondWith(caches.match(event.request.url).then((copy) => copy ?? Response.error()));
};
