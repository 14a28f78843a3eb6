// The keyboard. In a frame, the program gets it only by a click or by Tab, and Tab leads out again at both ends.
// The program looks for `keyboard` in the global object (app/gui/kit/platform/frame.h).
'use strict';

var keyboard = (() => {
  const isFramed = window.top !== window;
  const focus = HTMLElement.prototype.focus;
  /** @type {(isForward: boolean) => void} */
  let enter = () => {};
  /** @type {?{leaves: boolean}} the Tab that is being pressed */
  let tab = null;

  /** Keys reach the program through a text field that Qt has put into the page. */
  const field = () => document.querySelector('body > input[type=text]');

  /**
   * @param {KeyboardEvent} event
   * @param {EventTarget} target
   * @returns {boolean} whether the target has used a copy of it
   */
  const pass = (event, target) => !target.dispatchEvent(new KeyboardEvent('keydown', event));

  /** After a menu was closed, or a click beside a dialog, the page itself has the focus. No key is lost then. */
  function keepKeys() {
    document.addEventListener('keydown', (event) => {
      if ((event.ctrlKey || event.metaKey) && event.key === 's')
        event.preventDefault(); // this page as a file is of no use
    }, true);
    document.addEventListener('keydown', (event) => {
      if (event.target !== document.body || !field())
        return;
      field().focus();
      if (pass(event, field()))
        event.preventDefault();
    });
  }

  /** Qt focuses its elements whenever it likes. That would take the outer page's keyboard, and scroll it. */
  function waitForClick() {
    HTMLElement.prototype.focus = function () {
      if (document.hasFocus())
        focus.call(this, {preventScroll: true});
    };
    const take = () => !document.hasFocus() && field() && focus.call(field(), {preventScroll: true});
    addEventListener('pointerdown', (event) => event.pointerType === 'mouse' && take(), true);
    addEventListener('pointerup', (event) => event.pointerType !== 'mouse' && take(), true); // a swipe has none
  }

  /**
   * The first or the last stop of the browser's Tab in this frame. It stands outside of the body, which grows.
   * @param {boolean} isFirst
   */
  function makeEnd(isFirst) {
    const end = Object.assign(document.createElement('span'), {tabIndex: 0});
    end.style.cssText = 'position: fixed; inset: 0; pointer-events: none; outline: none';
    end.addEventListener('focus', () => {
      if (tab)
        return;
      focus.call(field(), {preventScroll: true});
      enter(isFirst);
    });
    document.documentElement[isFirst ? 'prepend' : 'append'](end);
    return end;
  }

  /** Qt swallows each Tab, so it gets a copy. From an end of the frame, the browser takes the real one further. */
  function letTabLeave() {
    const first = makeEnd(true), last = makeEnd(false);
    addEventListener('keydown', (event) => {
      if (event.key !== 'Tab' || !event.isTrusted)
        return;
      event.stopImmediatePropagation();
      tab = {leaves: false};
      const isUsed = pass(event, event.composedPath()[0]);
      if (tab.leaves)
        focus.call(event.shiftKey ? first : last, {preventScroll: true});
      else if (isUsed)
        event.preventDefault();
      tab = null;
    }, true);
  }

  if (isFramed)
    waitForClick();
  hooks.afterStart.push(() => {
    keepKeys();
    if (isFramed)
      letTabLeave();
  });

  return {
    leave: () => tab !== null && (tab.leaves = true),
    /** @param {(isForward: boolean) => void} then */
    whenEntered: (then) => { enter = then; },
  };
})();
