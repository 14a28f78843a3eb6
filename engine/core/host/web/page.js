// Helpers shared by the web UIs of all nodes. API responses are untrusted: insert them only as text (textContent),
// never as markup.

export const byId = (id) => document.getElementById(id);

/* visible() escapes characters that are invisible or reorder the surrounding text, like engine/core/base/visible.cpp. */
const controlCharacters =
  // eslint-disable-next-line no-control-regex -- finding them is its purpose
  /[\0-\x08\x0b-\x1f\x7f-\x9f\xad\u061c\u180e\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]/g;
export const visible = (text) => text.replace(controlCharacters, (char) => '\\u' + char.charCodeAt(0).toString(16).padStart(4, '0'));

/* Creates an element: make('p', {class: 'note'}, 'text', otherElement …). Attributes named on… add event listeners. */
export function make(name, attributes, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(attributes || {})) {
    if (key.startsWith('on')) element.addEventListener(key.slice(2), value);
    else if (value !== null && value !== undefined)
      element.setAttribute(key, ['title', 'aria-label', 'placeholder'].includes(key) ? visible(String(value)) : value);
  }
  element.append(...children.filter((child) => child !== null && child !== undefined)
    .map(escapeChild));
  return element;
}

/* Applies visible() to a string child. Elements pass through unchanged. */
const escapeChild = (child) => typeof child === 'string' ? visible(child) : child;

/* Replaces the children of `element`. */
export const fill = (element, ...children) => element.replaceChildren(...children.map(escapeChild));

/* Makes the children of `parent` equal to the nodes `children`, or shows `emptyText` if there are none. An old child
   with the same tag and data-key is kept with its listeners, so a refresh loses no focus, selection or click. */
export function reconcile(parent, children, emptyText) {
  const wanted = children.length || !emptyText ? children : [make('p', {class: 'empty'}, emptyText)];
  const identity = (node) => node.nodeName + ' ' + (node.dataset?.key ?? '');
  const unused = new Map();
  for (const old of parent.childNodes) {
    if (!unused.has(identity(old))) unused.set(identity(old), []);
    unused.get(identity(old)).push(old);
  }
  const kept = wanted.map((fresh) => {
    const old = unused.get(identity(fresh))?.shift();
    if (old && !old.isEqualNode(fresh)) copyInto(old, fresh);
    return old ?? fresh;
  });
  for (const old of [...unused.values()].flat()) old.remove();
  let next = parent.firstChild;
  for (const node of kept) {
    if (node === next) next = next.nextSibling;
    else parent.insertBefore(node, next);
  }
}

function copyInto(old, fresh) {
  if (old.nodeType === Node.TEXT_NODE) {
    old.data = fresh.data;
    return;
  }
  for (const name of old.getAttributeNames())
    if (!fresh.hasAttribute(name)) old.removeAttribute(name);
  for (const {name, value} of fresh.attributes)
    if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  reconcile(old, [...fresh.childNodes]);
}

/* Returns the <dt> and <dd> elements for [term, description] pairs. */
export const listItems = (pairs) => pairs.flatMap(([term, value]) => [make('dt', {}, term), make('dd', {}, value)]);

/* A screen reader would announce an unchanged text again. */
export function setText(element, text) {
  if (element.textContent !== visible(text)) element.textContent = visible(text);
}

function setProblem(text) {
  setText(byId('problem'), text);
  byId('problem').hidden = !text;
}

const noAnswer = 'This node does not answer. What you see may be out of date.';

/* Like fetch(), but asks for times of the node's own clock. Rejects with a sentence if the node cannot be reached. */
export async function request(url, options = {}) {
  try {
    return await fetch(url, {...options, cache: 'no-store', headers: {...options.headers, 'X-Halab-Node-Clock': '1'}});
  } catch (error) {
    throw error.name === 'AbortError' ? error : new Error(noAnswer);
  }
}

/* The lab around this node. A standalone server has no path for it. */
const labPath = document.body.dataset.labPath;
let lab = {now: 0, nodes: [], notifications: {}};
export const labStatus = () => lab;

/* Returns the node's time in Unix milliseconds. A lab's clock differs from the browser's after a pause. */
export const now = () => lab.now || Date.now();

const pauseTexts = {
  lab: 'The exercise has paused the lab, so its time stands still.',
  user: 'You have paused the lab. Its time stands still, and changes spread only when you continue in HA Lab.',
};

function nodeLink({name, url}) {
  if (name === lab.node) return make('span', {'aria-current': 'page'}, name);
  return url ? make('a', {href: url}, name) : make('span', {}, name + ' (not running)');
}

/* Fetches the lab's state and shows it in the header. The method POST also ends a pause that the lab has chosen. */
export async function updateLab(method = 'GET') {
  if (!labPath) return;
  lab = await (await request(labPath, {method})).json();
  setText(byId('clock'), 'Lab time ' + new Date(lab.now).toISOString().slice(11, 19) + ' UTC');
  reconcile(byId('nodes'), lab.nodes.filter(({hasPage}) => hasPage).map(nodeLink));
  setText(byId('pause-text'), pauseTexts[lab.pausedBy] ?? '');
  byId('nodes').hidden = false;
  byId('pause').hidden = !lab.pausedBy;
  byId('continue').hidden = lab.pausedBy !== 'lab';
}
byId('continue').addEventListener('click', () => updateLab('POST').catch((error) => setProblem(error.message)));

/* The link leaves the address alone, because that may select a view. */
document.querySelector('.skip').addEventListener('click', (event) => {
  event.preventDefault();
  byId('main').focus();
});

/* Calls the async function `update` now, and then again and again while the page is visible. Shows its error at the
   top. A server that answers slowly is asked less often. Returns a function that refreshes the page at once. */
export function follow(update) {
  const delayMinMs = 400, delayMaxMs = 10000, patienceMs = 2000;
  let timer = 0, isBusy = false, isWanted = false;
  async function refresh() {
    isWanted = isBusy;
    if (isBusy) return;
    isBusy = true;
    clearTimeout(timer);
    const startedAt = performance.now();
    timer = setTimeout(() => setProblem(noAnswer), patienceMs);
    await updateLab().then(update).then(() => setProblem(''), (error) => setProblem(error.message));
    clearTimeout(timer);
    isBusy = false;
    const delay = Math.min(Math.max(delayMinMs, 3 * (performance.now() - startedAt)), delayMaxMs);
    timer = setTimeout(() => document.hidden || refresh(), isWanted ? 0 : delay);
  }
  document.addEventListener('visibilitychange', () => document.hidden || refresh());
  refresh();
  return refresh;
}

/* Time formatting */
export const utcTime = (iso) => new Date(iso).toISOString().slice(0, 19).replace('T', ' ') + ' UTC';

/* Formats a duration with its two largest non-zero units, such as "1h 30m". */
export function span(milliseconds) {
  let seconds = Math.max(0, Math.round(milliseconds / 1000));
  const parts = [];
  for (const [unit, size] of [['d', 86400], ['h', 3600], ['m', 60], ['s', 1]]) {
    const count = Math.floor(seconds / size);
    if (count && parts.length < 2) parts.push(count + unit);
    seconds -= count * size;
  }
  return parts.join(' ') || '0s';
}

export function timeElement(iso) {
  return make('time', {datetime: iso, title: iso}, utcTime(iso));
}

export const quote = (text) => '"' + text.replace(/\\/g, '\\\\').replace(/\n/g, '\\n').replace(/"/g, '\\"') + '"';

/* Returns where this browser reaches `url`, or an empty string. URLs are untrusted, so only http and https are allowed.
   In a lab they have the nodes' own names, which only the lab can resolve. */
function reachableUrl(url) {
  const parts = /^https?:\/\/([^/?#]+)(.*)$/is.exec(url);
  if (!parts || !labPath) return parts ? url : '';
  const node = lab.nodes.find(({addresses}) => addresses.includes(parts[1]));
  return node?.url ? new URL(node.url).origin + parts[2] : '';
}

/* Returns a link with `text`, or `plainText` if `url` leads nowhere. */
export function linkTo(url, text = url, plainText = text) {
  const href = reachableUrl(url);
  return href ? make('a', {href, rel: 'noreferrer'}, text) : make('span', {}, plainText);
}
