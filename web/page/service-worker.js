// Sends index.html where the server does not. The page finds its other files by itself (offline.js), so no other
// request passes through here: not those of a class, nor those of a page in a folder below this one.
'use strict';

const folder = new URL(registration.scope).pathname;
/** What is answered, and its name among the copies. */
const copyNames = new Map([[folder, folder], [`${folder}index.html`, folder], [`${folder}icon.png`, `${folder}icon.png`]]);
const serverWaitMax = 4000;

/** The server's file comes first, since it may be of a new release. @param {Request} request @param {string} name */
async function answer(request, name) {
  const fresh = fetch(request, {cache: 'no-cache'});
  const soon = await Promise.race([fresh.catch(() => null), new Promise((done) => setTimeout(done, serverWaitMax))]);
  if (soon && soon.status < 500)
    return soon;
  return await caches.match(name, {cacheName: `halab ${folder}`}).catch(() => null) ?? fresh;
}

addEventListener('install', () => skipWaiting());
addEventListener('fetch', (event) => {
  const {origin, pathname} = new URL(event.request.url);
  if (event.request.method === 'GET' && origin === location.origin && copyNames.has(pathname))
    event.respondWith(answer(event.request, copyNames.get(pathname)));
});
