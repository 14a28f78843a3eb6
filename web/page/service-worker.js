// Serves index.html and the icon from the cache when the server is unavailable. The page loads its other cached files
// itself (offline.js), so no other request is intercepted, including class requests and pages in subfolders.
'use strict';

const folder = new URL(registration.scope).pathname;
/** Maps each intercepted path to its cache key. */
const cacheKeys = new Map([[folder, folder], [`${folder}index.html`, folder], [`${folder}icon.png`, `${folder}icon.png`]]);
const serverTimeoutMs = 4000;

/**
 * Tries the network first, since the server may have a new release, and falls back to the cache.
 * @param {Request} request
 * @param {string} name
 */
async function networkFirst(request, name) {
  const pending = fetch(request, {cache: 'no-cache'});
  const response = await Promise.race([pending.catch(() => null), new Promise((done) => setTimeout(done, serverTimeoutMs))]);
  if (response && response.status < 500)
    return response;
  return await caches.match(name, {cacheName: `halab ${folder}`}).catch(() => null) ?? pending;
}

addEventListener('install', () => skipWaiting());
addEventListener('fetch', (event) => {
  const {origin, pathname} = new URL(event.request.url);
  if (event.request.method === 'GET' && origin === location.origin && cacheKeys.has(pathname))
    event.respondWith(networkFirst(event.request, cacheKeys.get(pathname)));
});
