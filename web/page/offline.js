// Keeps what the page has loaded, so that it starts without its server. Browsers allow that over HTTPS and on
// localhost. Each folder of a site has a cache of its own, with the files of one release.
'use strict';

(() => {
  const folder = pageAddress.pathname.replace(/\/(index\.html)?$|$/, '/');
  const used = new Set(), writes = [];
  /** The page also works without copies, so a browser may refuse. @param {(cache: Cache) => *} use */
  const withCache = (use) => (async () => keepsNothing ? null : use(await caches.open(`halab ${folder}`)))().catch(() => null);
  const urlOf = (name) => pageAddress.origin + folder + name;

  hooks.copies = {
    find(name) {
      used.add(name);
      return withCache((cache) => cache.match(urlOf(name)));
    },
    keep: (name, bytes) => writes.push(withCache((cache) => cache.put(urlOf(name), new Response(bytes)))),
    forget: () => Promise.all(writes).then(() => withCache((cache) => Promise.all([...used].map((name) => cache.delete(urlOf(name)))))),
  };

  /** The release before stays until this one has started and is kept whole. @param {Cache} cache */
  async function keepRelease(cache) {
    const names = [...used], answer = await fetch(pageAddress, {cache: 'no-cache'});
    const page = await answer.blob(), text = await page.text();
    await Promise.all(writes);
    for (const name of names)
      if (!text.includes(name) || !await cache.match(urlOf(name)))
        return;
    await cache.put(urlOf(''), new Response(page, {headers: answer.headers}));
    for (const {url} of await cache.keys())
      if (!text.includes(url.slice(urlOf('').length)))
        await cache.delete(url);
    if (new URL('.', pageAddress).pathname === folder) // no worker answers for /lab without its slash
      await Promise.all([navigator.serviceWorker.register(urlOf('service-worker.js')), cache.add(urlOf('icon.png'))]);
  }

  hooks.afterStart.push(() => withCache(keepRelease));
})();
