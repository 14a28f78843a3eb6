// ?embed: the page is a guest in a blog or a runbook. It keeps nothing, lets the outer page scroll, and rests while it
// is out of view. The program looks for `embedding` in the global object (app/gui/kit/platform/frame.h).
'use strict';

var embedding = (() => {
  const parts = location.search.slice(1).split(/&amp;|&/);
  const isEmbed = (/** @type {string} */ part) => /^embed(=(1|true|yes)?)?$/i.test(part);

  function openWholePage() {
    const url = new URL(location.href);
    url.search = parts.filter((part) => !isEmbed(part)).join('&');
    open(url, '_blank', 'noopener');
  }

  /** Until the frame has the keyboard, Qt gets no wheel, and a finger that moves scrolls the outer page. */
  function letOuterPageScroll() {
    addEventListener('wheel', (event) => document.hasFocus() || event.stopPropagation(), true);
    const style = document.createElement('style');
    const fit = () => { style.textContent = document.hasFocus() ? '' : 'div { touch-action: auto !important; }'; };
    document.getElementById('qt-shadow-container').shadowRoot.append(style);
    addEventListener('focus', fit);
    addEventListener('blur', fit);
    fit();
  }

  /** All that the program does begins with a timer. Those that fall due out of view wait, and so does lab time. */
  function restOutOfView() {
    const set = setTimeout, clear = clearTimeout;
    /** @type {Map<number, () => void>} */
    const waiting = new Map();
    let isInView = true;
    window.setTimeout = (callback, delay, ...rest) => {
      const id = set(() => isInView ? callback(...rest) : waiting.set(id, () => callback(...rest)), delay);
      return id;
    };
    window.clearTimeout = (id) => {
      waiting.delete(id);
      clear(id);
    };
    new IntersectionObserver((changes) => {
      isInView = changes.at(-1).isIntersecting;
      for (const [id, run] of isInView ? waiting : []) {
        waiting.delete(id);
        run();
      }
    }).observe(document.body);
  }

  const isOn = parts.some(isEmbed);
  if (isOn) {
    keepsNothing = true;
    restOutOfView();
    hooks.afterStart.push(letOuterPageScroll);
  }
  return {isOn, openWholePage};
})();
