// Gives a screen reader the program's windows, which are only pictures in this page: as unseen elements that lie over
// them (app/gui/views/accessibility/page_tree.h), and a log of announcements. Names become text nodes and attributes, never markup.
'use strict';

/**
 * @typedef {{text: string, anchor: number, caret: number, hasLines: boolean, isReadOnly: boolean}} FieldText
 * @typedef {{id: string, role: string, name: string, place: number[], field?: FieldText, children?: PageElement[]}}
 *   PageElement and its aria-* attributes
 */

/** The elements. Each stays as long as its widget does, so that a screen reader keeps its place. */
class ReaderElements {
  static namedByText = /^(paragraph|heading|none|button|radio|checkbox|tab|option|gridcell|columnheader|menuitem.*)$/;
  static controls = /^(button|radio|checkbox|tab|option|gridcell|menuitem.*|textbox|spinbutton|combobox|slider|application)$/;

  /** @type {Map<string, HTMLElement>} */
  byId = new Map();
  /** @type {WeakMap<EventTarget, PageElement>} what each shows */
  shown = new WeakMap();
  isComposing = false;
  root = document.createElement('div');

  /** @param {PageElement[]} windows */
  show(windows) {
    const before = this.byId;
    this.byId = new Map();
    this.fill(this.root, windows, before);
  }

  /** @param {HTMLElement} parent @param {PageElement[]} wanted @param {Map<string, HTMLElement>} before */
  fill(parent, wanted, before) {
    const elements = wanted.map((one) => {
      const tag = one.field ? (one.field.hasLines ? 'textarea' : 'input') : 'div';
      const element = before.get(one.id) ?? document.createElement(tag);
      this.byId.set(one.id, element);
      this.describe(element, one);
      this.fill(element, one.children ?? [], before);
      return element;
    });
    const staying = new Set(elements);
    for (const child of [...parent.children])
      if (!staying.has(child))
        child.remove();
    let next = parent.firstElementChild;
    for (const element of elements) {
      if (element === next)
        next = next.nextElementSibling;
      else
        parent.insertBefore(element, next);
    }
  }

  /** Writes only what has changed. @param {HTMLElement} element @param {PageElement} one */
  describe(element, one) {
    const old = this.shown.get(element) ?? {};
    this.shown.set(element, one);
    const set = (name, value) => value ? element.setAttribute(name, value) : element.removeAttribute(name);
    for (const key of Object.keys({...old, ...one}))
      if ((key === 'role' || key.startsWith('aria-')) && old[key] !== one[key])
        set(key, one[key]);
    if (old.name !== one.name || old.role !== one.role) {
      const isText = ReaderElements.namedByText.test(one.role);
      set('aria-label', isText ? '' : one.name);
      if (isText || ReaderElements.namedByText.test(old.role))
        element.textContent = isText ? one.name : '';
      if (ReaderElements.controls.test(one.role))
        element.tabIndex = -1; // Tab is the program's
    }
    if (String(old.place) !== String(one.place))
      ['left', 'top', 'width', 'height'].forEach((side, i) => element.style[side] = `${one.place[i]}px`);
    if (one.field && !this.isComposing)
      this.write(element, one.field, old.field);
  }

  /** @param {HTMLInputElement} element @param {FieldText} field @param {FieldText} [old] */
  write(element, {text, anchor, caret, isReadOnly}, old) {
    const isOther = element.value !== text;
    element.readOnly = isReadOnly;
    element.spellcheck = false;
    if (isOther)
      element.value = text;
    if (isOther || anchor !== old?.anchor || caret !== old?.caret)
      element.setSelectionRange(Math.min(anchor, caret), Math.max(anchor, caret), caret < anchor ? 'backward' : 'forward');
  }
}

/**
 * Keeps the elements up to date, and hands on what is done to them.
 *
 * Qt takes keys in one unseen field. While the elements lead, that field is inert: the browser's focus is on the element
 * of the widget that has the program's, and keys are passed on. They lead at first, and again whenever a screen reader
 * uses one. A mouse or a finger gives the lead to Qt's field.
 */
class Reader {
  static pauseMs = {leading: 250, behind: 1000};
  static workShare = 0.05; // of the page's thread, at most
  static sentencesKept = 5;

  elements = new ReaderElements();
  log = document.createElement('div');
  /** @type {HTMLInputElement} */
  field = document.querySelector('body > input[type=text]');
  focusId = '';
  isMovingFocus = false;

  /** @param {object} program what qtLoad() gave @param {HTMLElement} screen where it draws */
  constructor(program, screen) {
    this.program = program;
    const ours = document.createElement('style'), qts = document.createElement('style');
    ours.textContent = `#reader { position: fixed; inset: 0; contain: strict; overflow: clip; opacity: 0; pointer-events: none; }
      #reader * { position: absolute; box-sizing: border-box; margin: 0; white-space: pre-wrap; }
      #reader textarea { white-space: pre; }`;
    qts.textContent = '.qt-window-a11y-container { display: none; }'; // with its button "Enable Screen Reader"
    screen.querySelector('#qt-shadow-container').shadowRoot.append(qts);
    screen.setAttribute('aria-hidden', 'true');
    this.log.setAttribute('role', 'log');
    this.log.setAttribute('aria-live', 'polite');
    const layer = document.createElement('div');
    layer.id = 'reader';
    layer.append(this.elements.root, this.log);
    document.head.append(ours);
    screen.after(layer);
    this.listen(this.elements.root);
    this.shareLead(screen);
    this.keepUp();
  }

  get leads() { return this.field.inert; }

  /** A letter in a field changes nothing until its `input`. @param {Event} event @param {PageElement} one */
  static isTyping({key, ctrlKey, metaKey, altKey}, one) {
    return one.field && key?.length === 1 && !ctrlKey && !metaKey && !altKey;
  }

  keepUp() {
    const began = performance.now();
    this.update(false);
    const pause = this.leads ? Reader.pauseMs.leading : Reader.pauseMs.behind;
    setTimeout(() => this.keepUp(), Math.max(pause, Math.min(3000, (performance.now() - began) / Reader.workShare)));
  }

  /** @param {boolean} isUrgent after a key or an action @param {boolean} [staysHere] the browser's focus does */
  update(isUrgent, staysHere = false) {
    const {said = [], windows, focus = this.focusId, language} = JSON.parse(this.program.readerNews(isUrgent));
    if (windows) {
      this.elements.show(windows);
      document.documentElement.lang = language;
    }
    for (const sentence of said)
      this.log.appendChild(document.createElement('p')).textContent = sentence;
    while (this.log.children.length > Reader.sentencesKept)
      this.log.firstChild.remove();
    const hasMoved = focus !== this.focusId;
    this.focusId = focus;
    if (hasMoved)
      this.field.setAttribute('aria-label', this.elements.shown.get(this.elements.byId.get(focus))?.name || 'HA Lab');
    if (!staysHere && (hasMoved || !this.elements.root.contains(document.activeElement)))
      this.followFocus();
  }

  /** Never out of another page, and never away from this page's own controls. */
  followFocus() {
    const element = this.elements.byId.get(this.focusId) ?? this.elements.root.lastElementChild;
    const isFree = document.activeElement.matches('body, #screen *, #reader *') || document.activeElement === this.field;
    if (!this.leads || !element || !isFree || (window !== top && !document.hasFocus()))
      return;
    element.tabIndex = -1;
    this.isMovingFocus = true;
    element.focus({preventScroll: true});
    this.isMovingFocus = false;
  }

  /** @param {HTMLElement} root */
  listen(root) {
    /** @param {string} type @param {(event: Event, one: PageElement) => void} handle */
    const on = (type, handle) => root.addEventListener(type, (event) => {
      const one = this.elements.shown.get(event.target);
      if (!one || this.isMovingFocus)
        return;
      this.field.inert = true;
      handle(event, one);
      if (!Reader.isTyping(event, one))
        this.update(true, type === 'focusin');
    });
    on('focusin', (event, {id}) => this.program.readerFocus(id));
    on('click', (event, {id}) => this.program.readerPress(id.replace('+value', '')));
    on('contextmenu', (event, {id}) => {
      event.preventDefault();
      this.program.readerMenu(id);
    });
    on('input', ({target, isComposing}, {id}) => {
      this.elements.isComposing = isComposing;
      this.program.readerWrite(id, target.value, target.selectionEnd);
    });
    on('compositionend', () => this.elements.isComposing = false);
    on('keydown', (event, one) => this.passKey(event, one));
    on('keyup', (event, one) => this.passKey(event, one));
    for (const type of ['copy', 'cut'])
      root.addEventListener(type, (event) => this.passCopy(event));
  }

  /** @param {HTMLElement} screen */
  shareLead(screen) {
    // Qt focuses a window's picture when it appears. The program is still at work then, and cannot be asked.
    screen.addEventListener('focusin', () => queueMicrotask(() => this.leads && this.update(true)));
    screen.addEventListener('pointerdown', ({pointerType}) => {
      const hadKeys = this.elements.root.contains(document.activeElement);
      this.field.inert = false;
      if (hadKeys && pointerType !== 'touch') // a phone would show its keyboard
        this.field.focus();
    }, true);
    // A frame is entered through Qt's field (keys.js): by a click, or by Tab from one of its ends.
    this.field.inert = window === top;
    addEventListener('blur', () => this.field.inert &&= window === top);
    this.field.addEventListener('focusin', ({relatedTarget}) => relatedTarget?.matches('html > span') && queueMicrotask(() => {
      this.field.inert = true;
      this.update(true);
    }));
  }

  /** @param {KeyboardEvent} event @param {PageElement} one */
  passKey(event, one) {
    const {type, key, code, ctrlKey, shiftKey, altKey, metaKey, repeat, isComposing, target} = event;
    if (isComposing)
      return;
    if (one.field && type === 'keydown') { // a screen reader may have moved the caret
      const ends = [target.selectionStart, target.selectionEnd];
      this.program.readerSelect(one.id, ...(target.selectionDirection === 'backward' ? ends.reverse() : ends));
    }
    if (one.id !== this.focusId && !one.field && !ctrlKey && (key === 'Enter' || key === ' ')) {
      event.preventDefault(); // the program's keys go to something else
      if (type === 'keydown')
        this.program.readerPress(one.id);
      return;
    }
    const same = {key, code, ctrlKey, shiftKey, altKey, metaKey, repeat, cancelable: true};
    if (!this.field.dispatchEvent(new KeyboardEvent(type, same)))
      event.preventDefault();
  }

  /** Qt listens on its field for what it is to copy. @param {ClipboardEvent} event */
  passCopy(event) {
    this.field.dispatchEvent(Object.assign(new Event(event.type), {clipboardData: event.clipboardData}));
    event.preventDefault();
  }
}

hooks.afterStart.push((program) => { new Reader(program, document.getElementById('screen')); });
