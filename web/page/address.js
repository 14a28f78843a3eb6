// The page's address, its history, and what the tab keeps over a reload. The program decides what they say:
// app/gui/kit/platform/address.h and app/gui/kit/platform/tab_storage.h describe these two objects. They are declared with `var`, since
// the program looks for them in the global object.
'use strict';

var addressBar = (() => {
  const isFramed = window.top !== window;
  let isUsed = false, isRefused = false;

  /** @returns {{query: string, fragment: string, note: string}} */
  function current() {
    const note = history.state?.halab;
    return {query: location.search.slice(1), fragment: location.hash.slice(1), note: typeof note === 'string' ? note : ''};
  }

  /**
   * A frame keeps the address that the outer page has given it.
   * @param {'pushState'|'replaceState'} how
   * @param {string} query
   * @param {string} fragment
   * @param {string} note
   * @param {string} title
   * @returns {boolean} whether the browser has done it
   */
  function write(how, query, fragment, note, title) {
    const url = Object.assign(new URL(location.href), {search: query, hash: fragment}).href;
    try {
      if (!isFramed && (url !== location.href || note !== current().note))
        history[how]({halab: note}, '', url);
    } catch (error) {
      console.warn('HA Lab cannot change the address:', error);
    }
    document.title = title; // afterwards, or the entry before would get it
    const isDone = current().note === note;
    isRefused ||= !isDone;
    return isDone;
  }

  /**
   * @param {() => void} changed
   * @param {() => void} used
   */
  function watch(changed, used) {
    addEventListener('popstate', () => changed()); // also comes before each hashchange
    /** @param {Event} event */
    const use = (event) => {
      const isForBrowser = event instanceof KeyboardEvent
        ? event.altKey || event.ctrlKey || event.metaKey || /^(F\d+|Browser.*|Escape)$/.test(event.key)
        : event.button > 0;
      if (isUsed || isForBrowser)
        return;
      isUsed = true;
      used();
    };
    for (const type of ['pointerup', 'click', 'keydown', 'drop'])
      addEventListener(type, use, true);
    // Qt would swallow the mouse's buttons for Back and Forward, and Alt+Left where its own way back ends.
    addEventListener('keydown', (event) => {
      const isAtStart = !isFramed && !location.hash && !/[?&](lab|page)=/.test(location.search);
      if (isAtStart && event.altKey && event.key === 'ArrowLeft' && !navigator.platform.startsWith('Mac'))
        event.stopPropagation();
    }, true);
    for (const type of ['pointerdown', 'pointerup'])
      addEventListener(type, (event) => event.button > 2 && event.stopPropagation(), true);
  }

  return {current, write, watch, isFramed, canAdd: () => isUsed && !isFramed && !isRefused};
})();

var tabStorage = (() => {
  // Pages of one server share the storage of a tab, and so do the frames of one page.
  const folder = new URL('.', location.href).pathname;
  const prefix = `halab ${folder}${addressBar.isFramed ? location.search : ''} `;
  /** @type {Map<string, string>} */
  const memory = new Map();
  const storage = () => keepsNothing ? null : sessionStorage; // asking for it may throw

  /** @param {string} key */
  function read(key) {
    try {
      return memory.get(key) ?? storage()?.getItem(prefix + key) ?? '';
    } catch {
      return '';
    }
  }

  /**
   * @param {string} key
   * @param {string} text
   * @param {boolean} fits whether it is small enough to be stored
   * @returns {boolean} whether it outlives a reload
   */
  function write(key, text, fits) {
    memory.set(key, text);
    try {
      storage().removeItem(prefix + key); // an older text must not come back in its place
      if (text && fits)
        storage().setItem(prefix + key, text);
      return Boolean(fits);
    } catch {
      return false;
    }
  }

  return {read, write};
})();

hooks.beforeStart.push((config, place) => {
  if (place)
    config.arguments.push(`--class=${place}`);
});
